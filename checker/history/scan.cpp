// Tested by tests/checker/scans/request_test.cpp.
#include "checker/history/scan.hpp"

#include <algorithm>
#include <compare>
#include <type_traits>
#include <variant>
#include <vector>

#include "checker/history/scan_rows.hpp"
#include "checker/support/assert.hpp"

namespace clio {
namespace {

bool is_integer(const Value& value) { return value.as_int() != nullptr || std::holds_alternative<std::uint64_t>(value.data()); }

bool is_key(const Value& value) { return is_integer(value) || value.as_string() != nullptr; }

/// The nearest double, and what an integer has beyond that. Such pairs compare exactly, and a long double may be too short.
struct ExactNumber {
  double nearest;
  int rest;
  friend auto operator<=>(const ExactNumber&, const ExactNumber&) = default;
};

std::optional<ExactNumber> number_in(const Value& value) {
  __extension__ using Wide = __int128;
  return std::visit(
      [](const auto& data) -> std::optional<ExactNumber> {
        using Data = std::decay_t<decltype(data)>;
        if constexpr (std::is_floating_point_v<Data>) return ExactNumber{data, 0};
        if constexpr (std::is_integral_v<Data> && !std::is_same_v<Data, bool>) {
          const auto nearest = static_cast<double>(data);
          return ExactNumber{nearest, static_cast<int>(data - static_cast<Wide>(nearest))};
        }
        return std::nullopt;
      },
      value.data());
}

std::partial_ordering compare_numbers(const Value& a, const Value& b) {
  if (a.as_int() != nullptr && b.as_int() != nullptr) return *a.as_int() <=> *b.as_int();
  if (is_integer(a) && is_integer(b)) return a <=> b;
  return number_in(a).value() <=> number_in(b).value();
}

std::string cut_text(const Value& value) {
  constexpr std::size_t kBytesMax = 60;
  std::string text = value.to_json();
  if (text.size() <= kBytesMax) return text;
  std::size_t end = kBytesMax;
  while ((static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;  // within a character
  return text.substr(0, end) + "...";
}

bool is_predicate(const Value& where) {
  const Value::Array* const parts = where.as_array();
  if (parts == nullptr || parts->size() < 2 || parts->front().as_string() == nullptr) return false;
  const std::string& test = *parts->front().as_string();
  if (test == "mod") {
    const std::int64_t* const modulus = (*parts)[1].as_int();
    const std::int64_t* const remainder = parts->back().as_int();
    return parts->size() == 3 && modulus != nullptr && remainder != nullptr && *remainder >= 0 && *remainder < *modulus;
  }
  if (parts->size() != 2) return false;
  if (test == "=" || test == "!=") return !parts->back().is_null();
  return (test == "<" || test == "<=" || test == ">" || test == ">=") && number_in(parts->back());
}

std::string wrong_member(const std::string& name, const Value& value) {
  const auto unless = [&](bool right, const char* expected) {
    return right ? std::string() : "\"" + name + "\" of a scan is " + cut_text(value) + "; expected " + expected;
  };
  if (name == "from") return unless(is_key(value), "a key: an integer or a string");
  if (name == "to") return unless(is_key(value) && value != Value(""), "a key: an integer or a non-empty string");
  if (name == "prefix") return unless(value.as_string() != nullptr, "a string");
  if (name == "limit") return unless(value.as_int() != nullptr && *value.as_int() > 0, "a positive integer (omit the field for no limit)");
  if (name == "where") return unless(is_predicate(value), R"(a predicate on the value, such as ["=",2], [">=",10] or ["mod",5,0])");
  if (name == "descending") return unless(value.as_bool() != nullptr, "true or false");
  return "a scan has the unknown field \"" + name + "\" with the value " + cut_text(value) +
         R"(; expected only the fields "from", "to", "prefix", "limit", "where" and "descending")";
}

bool holds_object(const Value& value) {
  return value.is_object() ||
         (value.as_array() != nullptr && std::any_of(value.as_array()->begin(), value.as_array()->end(), holds_object));
}

std::string wrong_rows(const Scan& scan, const Value& answer) {
  const auto is_row = [](const Value& row) {
    return row.as_array() != nullptr && row.as_array()->size() == 2 && is_key(row.as_array()->front()) && !holds_object(row);
  };
  const Value::Array* const rows = answer.as_array();
  if (rows == nullptr || !std::ranges::all_of(*rows, is_row))
    return "a scan returned " + cut_text(answer) +
           R"(; expected a list of pairs such as [["b",1]], a list of objects with only the fields "key" and "value", )"
           R"(or a map such as {"b":1}. A map is accepted only if each of its keys is written in the history or has an initial value)";
  for (const Value& row : *rows) {
    if (row.as_array()->back().is_null())
      return "a scan returned the row " + cut_text(row) +
             "; expected a non-null value, because a key whose value is null does not count as a row";
  }
  const auto less = [&](const Value& a, const Value& b) {
    return scan.descending ? b.as_array()->front() < a.as_array()->front() : a.as_array()->front() < b.as_array()->front();
  };
  const auto same = [](const Value& a, const Value& b) { return a.as_array()->front() == b.as_array()->front(); };
  if (scan.limit == 0 || std::ranges::is_sorted(*rows, less)) return "";
  Value::Array sorted = *rows;
  std::ranges::sort(sorted, less);
  if (std::ranges::adjacent_find(sorted, same) != sorted.end()) return "";  // a violation in any order
  return "a scan with a limit returned the rows " + cut_text(answer) + "; expected their keys in " +
         (scan.descending ? "descending order" : R"(ascending order, or "descending":true in the request)");
}

}  // namespace

Scan::Scan(const History& history, OpId op) {
  const Value& request = history.values().entry(history.expected(op));
  from = request.member("from");
  to = request.member("to");
  prefix = request.member("prefix");
  where = request.member("where");
  if (const Value* const order = request.member("descending")) descending = *order->as_bool();
  if (const Value* const most = request.member("limit"))
    limit = static_cast<std::size_t>(std::min<std::int64_t>(*most->as_int(), INT32_MAX));
}

bool Scan::starts_after(const Value& key) const { return (from != nullptr && key < *from) || (prefix != nullptr && key < *prefix); }

bool Scan::ends_before(const Value& key) const {
  if (to != nullptr && !(key < *to)) return true;
  return prefix != nullptr && *prefix < key && (key.as_string() == nullptr || !key.as_string()->starts_with(*prefix->as_string()));
}

bool matches(const Value* where, const Value& value) {
  if (where == nullptr || value.is_null()) return !value.is_null();
  const Value::Array& parts = *where->as_array();
  const std::string_view test = *parts.front().as_string();
  if (test == "=" || test == "!=") return (value == parts.back()) == (test == "=");
  if (test == "mod") {
    const std::int64_t modulus = *parts[1].as_int();
    const std::int64_t wanted = *parts.back().as_int();
    if (const auto* const large = std::get_if<std::uint64_t>(&value.data()))
      return *large % static_cast<std::uint64_t>(modulus) == static_cast<std::uint64_t>(wanted);
    return value.as_int() != nullptr && (*value.as_int() % modulus == wanted || *value.as_int() % modulus == wanted - modulus);
  }
  if (value.as_int() == nullptr && !number_in(value)) return false;
  const std::partial_ordering order = compare_numbers(value, parts.back());
  return order == std::partial_ordering::equivalent ? test.back() == '=' : (order == std::partial_ordering::less) == (test.front() == '<');
}

bool is_member_of_scan(std::string_view name) {
  return name == "from" || name == "to" || name == "prefix" || name == "limit" || name == "where" || name == "descending";
}

const Value::Array& rows_of(const History& history, OpId scan) {
  static const Value::Array kNone;
  if (history.status(scan) != Status::ok) return kNone;
  const Value::Array* const rows = history.values().entry(history.value(scan)).as_array();
  CLIO_ASSERT(rows != nullptr);
  return *rows;
}

const Value* cut_at(const History& history, OpId scan) {
  const Value::Array& rows = rows_of(history, scan);
  return !rows.empty() && rows.size() == Scan(history, scan).limit ? &rows.back().as_array()->front() : nullptr;
}

OpId first_scan(const History& history) {
  for (std::size_t i = 0; history.has_scans() && i < history.size(); ++i) {
    if (history.kind(id_at<OpId>(i)) == Kind::scan) return id_at<OpId>(i);
  }
  return kNoOp;
}

std::string wrong_scan(const History& history, OpId scan) {
  Value small;
  const Value& request = history.values().at(history.expected(scan), small);
  if (!request.is_object()) return "a scan does not specify which keys it requested; expected a range of keys";
  std::string wrong;
  request.each_member([&](const std::string& name, const Value& value) {
    if (wrong.empty()) wrong = wrong_member(name, value);
  });
  if (!wrong.empty()) return wrong;
  const Scan asked(history, scan);
  if (asked.from != nullptr && asked.to != nullptr && *asked.to < *asked.from)
    return "a scan goes from " + cut_text(*asked.from) + " down to " + cut_text(*asked.to) +
           R"(; expected the lower key in "from", even with "descending":true)";
  return history.status(scan) == Status::ok ? wrong_rows(asked, history.values().at(history.value(scan), small)) : "";
}

void name_scanned_keys(const History& history, HistoryBuilder& builder) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::scan) continue;
    for (const Value& row : rows_of(history, op)) {
      static_cast<void>(builder.key(row.as_array()->front()));
      static_cast<void>(builder.value(row.as_array()->back()));
    }
  }
  if (!history.header().initial_of.empty()) {
    const KeysByName keys(history);
    for (const auto& [name, initial] : history.header().initial_of) static_cast<void>(builder.key(keys.key(name)));
  }
  if (history.key_count() == 0) static_cast<void>(builder.key(Value()));  // the column of keys needs one
}

std::optional<InputError> ambiguity_of_scans(const History& history) {
  if (!history.header().initial.is_null()) {
    return InputError{history.line(first_scan(history)), "a history with scans cannot give every key the initial value " +
                                                             cut_text(history.header().initial) +
                                                             R"(; list only the rows that exist at the start, as in --initial '{"a":0}')"};
  }
  bool has_integers = false;
  bool has_strings = false;
  for (std::size_t k = 0; k < history.key_count(); ++k) {
    has_integers = has_integers || is_integer(history.key_name(id_at<KeyId>(k)));
    has_strings = has_strings || history.key_name(id_at<KeyId>(k)).as_string() != nullptr;
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::scan) {
      if (is_key(history.key_name(history.key(op)))) continue;
      return InputError{history.line(op),
                        "found an operation without a key in a history with scans; expected an integer or a string as its key"};
    }
    const Scan scan(history, op);
    if (has_integers && has_strings && (scan.from != nullptr || scan.to != nullptr || scan.prefix != nullptr || scan.limit != 0)) {
      return InputError{
          history.line(op),
          "a scan with a range or a limit needs keys of one type, but some keys are integers and others are strings. If the history is a "
          "table, pass --columns exact=COLUMN with the name of the key column to read all keys and ranges as strings"};
    }
    for (const Value* bound : {scan.from, scan.to, scan.prefix}) {
      if (bound == nullptr || has_integers == has_strings || is_integer(*bound) == has_integers) continue;
      return InputError{
          history.line(op),
          "found " + cut_text(*bound) + " in the range of a scan, but all keys are " +
              (has_integers ? "integers; expected an integer"
                            : "strings; expected a string. If the history is a table, pass --columns exact=COLUMN with the name of the key "
                              "column to read the ranges as strings too")};
    }
  }
  return std::nullopt;
}

}  // namespace clio
