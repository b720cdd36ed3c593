// Tested by tests/testing/gate/config_test.cpp and configuration_schema_test.cpp.
#include "src/testing/record/fields_in_gate.hpp"

#include <boost/algorithm/string/split.hpp>

#include "src/simulator/api/api.hpp"
#include "src/store/catalogue/catalogue.hpp"

namespace clio {
namespace {

using GateJson = nlohmann::ordered_json;

/// Reads one field, which the subject has.
struct FieldReader {
  const TestField& field;
  Members& subject;
  const std::string name = std::string(field.name);
  const GateJson& json = subject.required(name);

  void operator()(std::string* text) const {
    *text = field.type == "JSON" ? json_of(api::api_in(Members(json, subject.path(name)))).dump() : subject.text(name);
  }
  void operator()(std::optional<std::string>* text) const {
    const bool means_default = json == "" && !subject.text("at").empty();
    if (!means_default) *text = subject.text(name);
  }
  void operator()(bool* flag) const { *flag = subject.truth(name, false); }
  void operator()(std::size_t* number) const { *number = static_cast<std::size_t>(subject.number(name, 0, kFirstIdMax)); }
  void operator()(TestField::Texts* texts) const {
    if (!field.has_assignments()) {
      *texts = json.is_string() ? std::vector{subject.required_text(name)} : subject.texts(name);
      return;
    }
    for (const auto& [key, value] : entries()) {
      const std::string text = value.is_boolean() ? value.dump() : setting_text(value, path_of(key));
      texts->push_back(std::string(key).append("=").append(text));
    }
  }
  void operator()(TestField::NamedTexts* texts) const {
    for (const auto& [key, value] : entries()) {
      if (!value.is_string()) expected(path_of(key), value, "a command");
      texts->emplace_back(key, value);
    }
  }

  [[nodiscard]] std::string path_of(const std::string& key) const { return subject.path(name) + "." + key; }
  [[nodiscard]] const GateJson::object_t& entries() const {
    if (!json.is_object()) expected(subject.path(name), json, "an object that maps names to values");
    return json.get_ref<const GateJson::object_t&>();
  }
};

/// Writes one field, which is set.
struct FieldWriter {
  const TestField& field;

  GateJson operator()(const std::string* text) const { return field.type == "JSON" ? parsed(*text) : GateJson(*text); }
  GateJson operator()(const std::optional<std::string>* text) const { return text->value(); }
  GateJson operator()(const bool* flag) const { return *flag; }
  GateJson operator()(const std::size_t* number) const { return *number; }
  GateJson operator()(const TestField::Texts* texts) const {
    if (!field.has_assignments()) return *texts;
    GateJson object;
    for (const std::string& text : *texts) object[text.substr(0, text.find('='))] = text.substr(text.find('=') + 1);
    return object;
  }
  GateJson operator()(const TestField::NamedTexts* texts) const { return GateJson::object_t(texts->begin(), texts->end()); }
};

struct FieldSchema {
  const TestField& field;

  GateJson operator()(const std::string* /*text*/) const {
    return field.type == "JSON" ? GateJson{{"$ref", "#/$defs/" + std::string(field.name)}} : GateJson{{"type", "string"}};
  }
  GateJson operator()(const std::optional<std::string>* /*text*/) const { return {{"type", "string"}}; }
  GateJson operator()(const bool* /*flag*/) const { return {{"type", "boolean"}}; }
  GateJson operator()(const std::size_t* /*number*/) const { return {{"type", "integer"}, {"minimum", 0}, {"maximum", kFirstIdMax}}; }
  GateJson operator()(const TestField::Texts* /*texts*/) const {
    return parsed(field.has_assignments() ? R"({"type": "object", "additionalProperties": {"type": ["string", "number", "boolean"]}})"
                                          : R"({"type": ["string", "array"], "items": {"type": "string"}})");
  }
  GateJson operator()(const TestField::NamedTexts* /*texts*/) const {
    return parsed(R"({"type": "object", "additionalProperties": {"type": "string"}})");
  }
};

GateJson schema_of(const Setting& setting) {
  const std::string_view type = setting.type;
  GateJson json{{"description", setting.about}};
  if (type == "yes|no") {
    json["oneOf"] = parsed(R"([{"type": "boolean"}, {"enum": ["yes", "no"]}])");
  } else if (type.contains('|') && !type.starts_with("FILE")) {
    std::vector<std::string> words;
    json["enum"] = boost::split(words, type, [](char c) { return c == '|'; });
  } else if (type == "N" || type == "US" || type == "K") {
    json["oneOf"] = parsed(R"([{"type": "integer", "minimum": 0}, {"type": "string"}])");
  } else if (type == "RATIO" || type == "S") {
    json["oneOf"] = parsed(R"([{"type": "number", "minimum": 0}, {"type": "string"}])");
  } else if (may_be_list(setting.name)) {
    json["oneOf"] = parsed(R"([{"type": "string"}])");
  } else {
    json["type"] = "string";
  }
  if (may_be_list(setting.name)) json["oneOf"].push_back({{"$ref", "#/$defs/list"}});
  return json;
}

}  // namespace

FieldValues fields_of_subject(Members& subject) {
  FieldValues values;
  for (const TestField& field : test_fields()) {
    if (!field.in_gate.empty() && subject.find(std::string(field.name)) != nullptr)
      std::visit(FieldReader{field, subject}, field.place(values));
  }
  return values;
}

nlohmann::ordered_json subject_with_fields(FieldValues values) {
  GateJson subject = GateJson::object();
  for (const TestField& field : test_fields()) {
    if (!field.arguments(values).empty()) subject[std::string(field.name)] = std::visit(FieldWriter{field}, field.place(values));
  }
  return subject;
}

nlohmann::ordered_json generated_gate_schema() {
  constexpr std::pair<const char*, SubjectKinds> kDefinitions[] = {
      {"client", kClientAlone}, {"system", kKnownSystem}, {"deployment", kDeployment}, {"server", kOwnServers}, {"maelstrom", kMaelstrom}};
  GateJson parts;
  FieldValues values;
  for (const TestField& field : test_fields()) {
    GateJson property{{"description", field.in_gate}};
    property.update(std::visit(FieldSchema{field}, field.place(values)));
    for (const auto& [definition, kind] : kDefinitions) {
      if (!field.in_gate.empty() && (field.kinds & kind) != 0) parts[definition][std::string(field.name)] = property;
    }
  }
  GateJson& protocol = parts["protocol"]["protocol"];
  protocol["description"] = "The name of a protocol of the included store, or the path of a Lua script";
  for (const store::Entry* entry : store::protocols()) protocol["oneOf"][0]["enum"].push_back(entry->id);
  protocol["oneOf"].push_back({{"type", "string"}, {"pattern", "[.]lua$"}});
  for (const Setting& setting : settings()) {
    const std::string name(setting.name);
    if (name == "protocol" || name == "seed" || name == "start-seed" || name == "faults") continue;  // the gate sets these itself
    parts["settings"][name] = schema_of(setting);
    if (name != "mutant") parts["workload"][name] = schema_of(setting);
  }
  return parts;
}

}  // namespace clio
