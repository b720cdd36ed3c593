// etcd writes its requests with Go's encoding/json, so a member that is missing or null has its type's zero value. The members are those
// of every version since June 2023. Tested by tests/adapters/objects/etcd_test.cpp.
#include "adapters/formats/etcd/report_text.hpp"

#include <algorithm>
#include <initializer_list>
#include <stdexcept>
#include <utility>

#include "base/json/strict_json.hpp"
#include "base/text/utf8.hpp"

namespace clio::etcd {
namespace {

/// Ends the reading of one request; read_requests() catches it.
class BadRequest : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

std::string quoted_word(const std::string& word) { return Value(shortened(word, 80)).to_json(); }

bool is_zero(const Json& json) {
  const auto zero_member = [](const Json::Member& member) { return is_zero(member.value); };
  const Value& scalar = json.scalar;
  return json.items.empty() && std::ranges::all_of(json.members, zero_member) &&
         (scalar.is_null() || scalar == Value(false) || scalar == Value(0) || scalar == Value(""));
}

const Json& member(const Json& json, std::string_view name) {
  static const Json kAbsent;
  const Json* const found = json.find(name);
  return found == nullptr ? kAbsent : *found;
}

[[noreturn]] void wrong_type(const Json& json, std::string_view name, std::string_view expected) {
  throw BadRequest("found " + json.description() + " in " + std::string(name) + "; expected " + std::string(expected));
}

template <class Type>
Type scalar_in(const Json& json, std::string_view name, std::string_view expected) {
  const Json& found = member(json, name);
  if (found.type == Json::Type::null) return {};
  const Type* const value = std::get_if<Type>(&found.scalar.data());
  if (value == nullptr) wrong_type(found, name, expected);
  return *value;
}
std::int64_t integer_in(const Json& json, std::string_view name) { return scalar_in<std::int64_t>(json, name, "an integer"); }
std::string string_in(const Json& json, std::string_view name) { return scalar_in<std::string>(json, name, "a string"); }
bool flag_in(const Json& json, std::string_view name) { return scalar_in<bool>(json, name, "true or false"); }

const std::vector<Json>& array_in(const Json& json, std::string_view name) {
  const Json& found = member(json, name);
  if (found.type != Json::Type::null && found.type != Json::Type::array) wrong_type(found, name, "an array");
  return found.items;
}

class RequestReader {
 public:
  explicit RequestReader(std::set<std::string>& unknown_members) : unknown_members_(&unknown_members) {}

  Request read(const Json& json) {
    const auto has_integer = [&](std::string_view name) { return member(json, name).scalar.as_int() != nullptr; };
    if (!has_integer("ClientId") || !has_integer("Call") || !has_integer("Return") || member(json, "Output").type != Json::Type::object ||
        member(member(json, "Input"), "Type").type != Json::Type::string) {
      throw BadRequest(
          "found something that is not an etcd request; expected an object with the fields ClientId, Input.Type, Call, Output and Return");
    }
    expect(json, "a request", {"ClientId", "Input", "Call", "Output", "Return", "Metadata"});  // Metadata is a copy of Output
    Request request;
    request.client = integer_in(json, "ClientId");
    request.call = integer_in(json, "Call");
    request.response = integer_in(json, "Return");
    read_input(object_in(json, "Input", {"Type", "Range", "Txn", "LeaseGrant", "LeaseRevoke", "Compact", "Defragment"}), request);
    read_output(object_in(json, "Output",
                          {"Range", "Txn", "LeaseGrant", "LeaseRevoke", "Compact", "Defragment", "Revision", "Error", "ClientError",
                           "Persisted", "PersistedRevision", "PartialResponse", "MemberID", "member-id"}),
                request);
    return request;
  }

 private:
  using Names = std::initializer_list<std::string_view>;

  /// Checks that it is null or an object with known members.
  void expect(const Json& json, std::string_view name, Names known) {
    if (json.type != Json::Type::null && json.type != Json::Type::object) wrong_type(json, name, "an object");
    for (const Json::Member& found : json.members) {
      if (std::ranges::contains(known, found.name)) continue;
      if (!is_zero(found.value)) {
        throw BadRequest("found the unknown field " + quoted_word(found.name) + " in " + std::string(name) +
                         "; the report may be from a newer version of etcd");
      }
      unknown_members_->insert(found.name);
    }
  }
  const Json& object_in(const Json& json, std::string_view name, Names known) {
    const Json& found = member(json, name);
    expect(found, name, known);
    return found;
  }
  const Json& required_in(const Json& json, std::string_view name, Names known) {
    const Json& found = object_in(json, name, known);
    if (found.type == Json::Type::null) wrong_type(found, name, "an object");
    return found;
  }

  Value value_in(const Json& json) {
    const Json& value = object_in(json, "Value", {"Value", "Hash"});
    const std::int64_t hash = integer_in(value, "Hash");
    return hash != 0 ? Value(hash) : Value(string_in(value, "Value"));
  }

  static Range range_of(const Json& json) {
    return {.from = string_in(json, "Start"),
            .to = string_in(json, "End"),
            .limit = std::max<std::int64_t>(integer_in(json, "Limit"), 0),
            .keys_only = flag_in(json, "KeysOnly")};
  }

  Step step_of(const Json& json) {
    expect(json, "an operation of a transaction", {"Type", "Range", "Put", "Delete"});
    const std::string type = string_in(json, "Type");
    Step step;
    if (type == "range-operation") {
      step.range = range_of(required_in(json, "Range", {"Start", "End", "Limit", "KeysOnly"}));
    } else if (type == "put-operation") {
      const Json& put = required_in(json, "Put", {"Key", "Value", "LeaseID"});
      step.type = Step::Type::put;
      step.key = string_in(put, "Key");
      step.value = value_in(put);
      step.lease = integer_in(put, "LeaseID");
    } else if (type == "delete-operation") {
      step.type = Step::Type::remove;
      step.key = string_in(required_in(json, "Delete", {"Key"}), "Key");
    } else {
      throw BadRequest("found the operation " + quoted_word(type) + "; expected range-operation, put-operation or delete-operation");
    }
    return step;
  }

  void read_transaction(const Json& json, Request& request) {
    for (const Json& condition : array_in(json, "Conditions")) {
      expect(condition, "Conditions", {"Key", "ExpectedRevision", "ExpectedVersion"});
      request.conditions.push_back({.key = string_in(condition, "Key"),
                                    .modified = integer_in(condition, "ExpectedRevision"),
                                    .version = integer_in(condition, "ExpectedVersion")});
    }
    for (const Json& step : array_in(json, "OperationsOnSuccess")) request.on_success.push_back(step_of(step));
    for (const Json& step : array_in(json, "OperationsOnFailure")) request.on_failure.push_back(step_of(step));
  }

  void read_input(const Json& input, Request& request) {
    const std::string type = string_in(input, "Type");
    if (type == "range") {
      const Json& range = required_in(input, "Range", {"Start", "End", "Limit", "KeysOnly", "Revision"});
      request.range = range_of(range);
      request.revision = std::max<Revision>(integer_in(range, "Revision"), 0);
    } else if (type == "txn") {
      request.type = Request::Type::txn;
      read_transaction(required_in(input, "Txn", {"Conditions", "OperationsOnSuccess", "OperationsOnFailure"}), request);
    } else if (type == "leaseGrant" || type == "leaseRevoke") {
      const bool grant = type == "leaseGrant";
      request.type = grant ? Request::Type::lease_grant : Request::Type::lease_revoke;
      request.lease = integer_in(required_in(input, grant ? "LeaseGrant" : "LeaseRevoke", {"LeaseID"}), "LeaseID");
    } else if (type == "compact") {
      request.type = Request::Type::compact;
      request.revision = integer_in(required_in(input, "Compact", {"Revision"}), "Revision");
    } else if (type == "defragment") {
      request.type = Request::Type::defragment;
      object_in(input, "Defragment", {});
    } else {
      throw BadRequest("found the request " + quoted_word(type) + "; expected range, txn, leaseGrant, leaseRevoke, compact or defragment");
    }
  }

  Found found_of(const Json& json) {
    Found found{.entries = {}, .count = integer_in(json, "Count"), .deleted = integer_in(json, "Deleted")};
    for (const Json& entry : array_in(json, "KVs")) {
      expect(entry, "KVs", {"Key", "Value", "ModRevision", "Version"});
      found.entries.push_back({.key = string_in(entry, "Key"),
                               .value = value_in(entry),
                               .modified = integer_in(entry, "ModRevision"),
                               .version = integer_in(entry, "Version")});
    }
    return found;
  }

  static Request::Outcome refusal_of(const std::string& error, const Request& request) {
    const bool names_revision = request.type == Request::Type::range || request.type == Request::Type::compact;
    if (names_revision && error.ends_with("required revision has been compacted")) return Request::Outcome::compacted;
    if (names_revision && error.ends_with("required revision is a future revision")) return Request::Outcome::future;
    throw BadRequest("found the ClientError " + quoted_word(error) +
                     "; Clio supports a ClientError only if a range or compact request asked for a compacted or future revision");
  }

  void read_output(const Json& output, Request& request) {
    if (!string_in(output, "Error").empty()) {
      request.outcome = Request::Outcome::unknown;
    } else if (const std::string error = string_in(output, "ClientError"); !error.empty()) {
      request.outcome = refusal_of(error, request);
    } else if (request.type == Request::Type::compact || request.type == Request::Type::defragment) {
      // etcd does not judge the revision in these answers, and writes -1 for it.
      request.outcome = flag_in(output, "Persisted") ? Request::Outcome::persisted : Request::Outcome::answered;
    } else if (flag_in(output, "Persisted")) {
      if (const Revision revision = integer_in(output, "PersistedRevision"); revision != 0) request.answered_at = revision;
      request.outcome = request.answered_at ? Request::Outcome::only_revision : Request::Outcome::persisted;
    } else {
      request.answered_at = integer_in(output, "Revision");
      if (flag_in(output, "PartialResponse")) {
        request.outcome = Request::Outcome::only_revision;
      } else {
        read_results(output, request);
      }
    }
  }

  void read_results(const Json& output, Request& request) {
    if (request.type == Request::Type::range) {
      request.results.push_back(found_of(required_in(output, "Range", {"KVs", "Count"})));
    } else if (request.type == Request::Type::txn) {
      const Json& transaction = required_in(output, "Txn", {"Failure", "Results"});
      request.succeeded = !flag_in(transaction, "Failure");
      for (const Json& result : array_in(transaction, "Results")) {
        expect(result, "Results", {"KVs", "Count", "Deleted"});
        request.results.push_back(found_of(result));
      }
    } else {
      object_in(output, request.type == Request::Type::lease_grant ? "LeaseGrant" : "LeaseRevoke", {"LeaseID"});
    }
  }

  std::set<std::string>* unknown_members_;
};

/// The length of the object that the text begins with. If its braces do not close, the parser is left to say what is wrong.
std::size_t length_of_object(std::string_view text) {
  std::size_t depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (quoted && text[i] == '\\') {
      ++i;
    } else if (text[i] == '"') {
      quoted = !quoted;
    } else if (!quoted && text[i] == '{') {
      ++depth;
    } else if (!quoted && text[i] == '}' && depth > 0 && --depth == 0) {
      return i + 1;
    }
  }
  return text.find_last_not_of(" \t\r\n") + 1;
}

}  // namespace

std::optional<InputError> read_requests(std::string_view text, Report& report) {
  if (std::optional<InputError> bad = not_utf8(text)) return bad;
  std::size_t line = 1;
  std::size_t counted = 0;
  const auto line_at = [&](std::size_t position) {  // of positions that only grow
    const std::string_view passed = text.substr(counted, position - counted);
    counted = position;
    return line += static_cast<std::size_t>(std::count(passed.begin(), passed.end(), '\n'));
  };
  RequestReader reader(report.unknown_members);
  for (std::size_t begin = 0; (begin = text.find_first_not_of(" \t\r\n", begin)) != std::string_view::npos;) {
    const std::size_t length = length_of_object(text.substr(begin));
    const Result<Json, JsonFault> json = parse_json(text.substr(begin, length));
    if (!json) {
      const std::size_t position = begin + json.error().position;
      const std::size_t column = position - (text.substr(0, position).rfind('\n') + 1) + 1;  // npos + 1 is 0
      return InputError{line_at(position), "column " + std::to_string(column) + ": " + json.error().message};
    }
    try {
      report.requests.push_back(reader.read(*json));
    } catch (const BadRequest& bad) {
      return InputError{line_at(begin), bad.what()};
    }
    report.requests.back().line = line_at(begin);
    begin += length;
  }
  return std::nullopt;
}

}  // namespace clio::etcd
