#include "adapters/formats/native/native_header.hpp"

#include <algorithm>
#include <array>

#include "adapters/formats/native/careful_line.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/objects_by_key.hpp"
#include "adapters/objects/shipped.hpp"
#include "base/text/utf8.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/support/listed.hpp"
#include "checker/history/assumed.hpp"

namespace clio::native {
namespace {

constexpr std::int64_t kVersion = 1;
constexpr std::array<std::string_view, 11> kMembers{"clio", "name", "about", "object", "initial", "expect", "clock", "time_unit", "staleness", "version_order", "partial"};
constexpr std::array kObjects{Object::register_, Object::counter, Object::set, Object::queue, Object::stack, Object::list, Object::mutex, Object::text};

class HeaderReader {
 public:
  HeaderReader(Header& header, std::vector<std::string>& errors, std::string_view version) : header_(header), errors_(errors), version_(version) {}

  /// Whether the object is known.
  bool read(const Json& json) {
    bool object_known = true;
    for (const auto& [name, member] : json.members) {
      if (name == version_) {
        version(member);
      } else if (name == "name") {
        text(name, member, header_.name);
      } else if (name == "about") {
        text(name, member, header_.about);
      } else if (name == "object") {
        object_known = object(member);
      } else if (name == "expect") {
        expect(member);
      } else if (name == "clock") {
        clock(member);
      } else if (name == "time_unit") {
        time_unit(member);
      } else if (name == "version_order") {
        header_.version_order = member.scalar == Value(true);
        if (!header_.version_order && member.scalar != Value(false)) wrong_type(name, member, "true or false");
      } else if (name == "partial") {
        const std::optional<Partial> partial = member.scalar.as_string() ? partial_named(*member.scalar.as_string()) : std::nullopt;
        partial ? void(header_.partial = *partial) : wrong_type(name, member, R"("start" or "writes")");
      } else if (name != "initial" && name != "staleness") {
        error("found the unknown field " + in_quotes(name) + " in the header; expected " +
              listed(kMembers, "or", [&](std::string_view known) { return std::string(known == kMembers.front() ? version_ : known); }));
      }
    }
    if (const Json* member = json.find("initial")) initial(*member, object_known);  // after the object, which decides what is right
    if (const Json* member = json.find("staleness")) staleness(*member);          // after the unit
    return object_known;
  }

 private:
  void error(std::string message) { errors_.push_back(std::move(message)); }
  void wrong_type(std::string_view name, const Json& json, std::string_view expected) {
    error(in_quotes(name) + " is " + json.description() + "; expected " + std::string(expected));
  }

  void version(const Json& json) {
    const std::int64_t* i = json.scalar.as_int();
    if (!i || *i != kVersion) wrong_type(version_, json, "1, the only version of the format that Clio supports");
  }

  void text(std::string_view name, const Json& json, std::string& out) {
    if (const std::string* string = json.scalar.as_string()) {
      out = *string;
    } else {
      wrong_type(name, json, "a string");
    }
  }

  /// {"lock:*":"mutex","*":"register"}
  bool kinds_by_key(const Json& json) {
    KindsByKey kinds;
    for (const auto& [pattern, kind] : json.members) {
      const std::string* const name = kind.scalar.as_string();
      std::shared_ptr<const UserObject> object = name == nullptr ? nullptr : object_named_or_built_in(*name);
      if (!object) {
        wrong_type("object", kind, "the name of the object for the keys " + in_quotes(pattern));
        return false;
      }
      kinds.emplace_back(pattern, std::move(object));
    }
    Result<std::shared_ptr<const UserObject>, std::string> all = objects_by_key(std::move(kinds));
    if (!all) {
      error("\"object\": " + all.error());
      return false;
    }
    header_.object = Object::user;
    header_.user = std::move(all).value();
    return true;
  }

  bool object(const Json& json) {
    if (header_.user) return true;  // who asked for another one knows better
    if (json.type == Json::Type::object) return kinds_by_key(json);
    const std::string* name = json.scalar.as_string();
    const std::optional<Object> object = name ? object_named(*name) : std::nullopt;
    if (object) {
      header_.object = *object;
    } else if (std::shared_ptr<const UserObject> shipped = name ? shipped_object(*name) : nullptr) {
      header_.object = Object::user;
      header_.user = std::move(shipped);
    } else {
      wrong_type("object", json, listed(kObjects, "or", [](Object known) { return std::string(clio::name_of(known)); }) + ", an object that 'clio models' lists, or your own object with --object FILE.lua");
      return false;
    }
    return true;
  }

  void one_initial(std::string_view name, const Json& json, bool object_known, Value& out) {
    if (const std::string wrong = wrong_as_value(json); !wrong.empty()) return error(std::string(name) + " " + wrong);
    out = to_value(json);
    if (!object_known) return;
    if (const std::string wrong = wrong_as_initial(header_.object, out); !wrong.empty()) error(std::string(name) + " " + wrong);
  }

  void initial(const Json& json, bool object_known) {
    if (header_.user) return static_cast<void>(header_.initial = to_value(json));  // it is the object's to understand
    if (json.type != Json::Type::object) return one_initial("\"initial\"", json, object_known, header_.initial);
    for (const auto& [key, value] : json.members) {
      one_initial("\"initial\" for the key " + in_quotes(key), value, object_known, header_.initial_of[key]);
    }
  }

  void expect(const Json& json) {
    if (json.type != Json::Type::object) return wrong_type("expect", json, "an object like {\"linearizable\":false,\"sequential\":true}");
    for (const auto& [model, holds] : json.members) {
      if (!model_named(model)) {
        error("\"expect\" names the unknown model " + in_quotes(model) + "; expected " +
              listed(catalogue(), "or", [](const Model* known) { return std::string(known->id); }));
      } else if (const bool* b = holds.scalar.as_bool()) {
        header_.expect.emplace_back(model, *b);
      } else {
        error("\"expect\" for " + model + " is " + holds.description() + "; expected true or false");
      }
    }
  }

  void clock(const Json& json) {
    if (json.type != Json::Type::object) return wrong_type("clock", json, "an object like {\"uncertainty\":10}");
    for (const auto& [name, member] : json.members) {
      if (name != "uncertainty") {
        error("found the unknown field " + in_quotes(name) + " in \"clock\"; expected uncertainty");
        continue;
      }
      const std::int64_t* i = member.scalar.as_int();
      if (i && *i >= 0) {
        header_.clock_uncertainty = *i;
        header_.one_clock = *i == 0;
      } else {
        wrong_type("uncertainty", member, "an integer of 0 or more, in the unit of the times");
      }
    }
    if (!json.find("uncertainty")) error("\"clock\" has no \"uncertainty\"; expected an integer of 0 or more, in the unit of the times");
  }

  /// "ns", or a power of ten such as "100us".
  void time_unit(const Json& json) {
    const std::string text = json.scalar.as_string() ? *json.scalar.as_string() : std::string();
    const Result<Duration, std::string> read = duration_of(text.find_first_of("0123456789") == 0 ? text : "1" + text);
    Duration step = read ? *read : Duration{};
    for (; step.digits != 0 && step.digits % 10 == 0; step.digits /= 10) ++step.exponent;
    if (!step.in_seconds || step.digits != 1) return wrong_type("time_unit", json, "\"ns\", \"us\", \"ms\", \"s\" or a power of ten such as \"100us\"");
    header_.time_unit.exponent = step.exponent;
  }

  void staleness(const Json& json) {
    const std::int64_t* steps = json.scalar.as_int();
    if (steps && *steps >= 0 && *steps != kNever) return static_cast<void>(header_.staleness = *steps);
    const Result<Duration, std::string> duration = duration_of(json.scalar.as_string() ? *json.scalar.as_string() : std::string());
    if (!duration || !duration->in_seconds) return wrong_type("staleness", json, "an integer of 0 or more, in the unit of the times, or a duration such as \"500ms\"");
    const Result<Time, std::string> bound = time_of(*duration, header_.time_unit);
    if (!bound) return wrong_type("staleness", json, "an integer in the unit of the times, since the header has no \"time_unit\"");
    header_.staleness = *bound;
  }

  Header& header_;
  std::vector<std::string>& errors_;
  std::string_view version_;  ///< the name of the member that holds it
};

}  // namespace

bool is_header(const Json& json) {
  if (json.type != Json::Type::object || json.members.empty()) return json.type == Json::Type::object;
  const std::string first = names::plain_word(json.members.front().name);
  return std::any_of(kMembers.begin(), kMembers.end(), [&](std::string_view member) { return names::plain_word(member) == first; });
}

void read_header(const Json& json, Header& header, std::vector<std::string>& errors, bool& object_known, std::string_view version) {
  object_known = HeaderReader(header, errors, version).read(json);
}

std::string wrong_as_initial(Object object, const Value& initial) {
  if (initial.is_null() || object == Object::register_ || object == Object::user) return {};
  if (object == Object::counter) return initial.as_int() ? std::string() : "is " + initial.to_json() + "; expected an integer for a counter";
  if (object == Object::text) return initial.as_string() ? std::string() : "is " + initial.to_json() + "; expected a string for a text object";
  const std::string state = object == Object::mutex ? "free" : "empty";
  return "is " + initial.to_json() + "; expected no initial value, because a " + std::string(clio::name_of(object)) + " is " + state + " before any operation";
}

std::string override_initial(Header& header, const ReadOptions& options) {
  if (!options.initial) return {};
  std::string wrong;
  header.initial_of.clear();
  if (options.initial->is_object() && !header.user) {
    header.initial = Value();
    options.initial->each_member([&](const std::string& key, const Value& value) {
      header.initial_of[key] = value;
      if (wrong.empty()) wrong = value.is_object() ? "is " + value.to_json() + "; expected a value that is not an object" : wrong_as_initial(header.object, value);
    });
  } else {
    header.initial = *options.initial;
    wrong = wrong_as_initial(header.object, *options.initial);
  }
  return wrong.empty() ? wrong : "the requested initial value " + wrong;
}

}  // namespace clio::native
