// Tested by tests/simulator/api/secrets_test.py and tests/simulator/servers/description_test.cpp.
#include "src/testing/record/test_secrets.hpp"

#include <functional>
#include <map>

#include "src/simulator/servers/run_secrets.hpp"
#include "src/support/text/server_urls.hpp"

namespace clio {
namespace {

enum class TextForm : std::uint8_t { command, pattern };

/// `place` identifies the text within its test.
using TextEditor = std::function<void(const std::string& place, TextForm form, std::string& text)>;

struct TextsOfField {
  std::vector<std::string*> operator()(std::string* text) const { return {text}; }
  std::vector<std::string*> operator()(std::optional<std::string>* text) const {
    return *text ? std::vector{&**text} : std::vector<std::string*>();
  }
  std::vector<std::string*> operator()(bool* /*flag*/) const { return {}; }
  std::vector<std::string*> operator()(std::size_t* /*number*/) const { return {}; }
  std::vector<std::string*> operator()(TestField::Texts* texts) const {
    std::vector<std::string*> all;
    for (std::string& text : *texts) all.push_back(&text);
    return all;
  }
  std::vector<std::string*> operator()(TestField::NamedTexts* texts) const {
    std::vector<std::string*> all;
    for (auto& [name, text] : *texts) all.insert(all.end(), {&name, &text});
    return all;
  }
};

void edit_texts(FieldValues& values, const TextEditor& edit) {
  for (const TestField& field : test_fields()) {
    if (!may_have_secret(field)) continue;
    const TextForm form = is_pattern(field) ? TextForm::pattern : TextForm::command;
    std::size_t count = 0;
    for (std::string* text : std::visit(TextsOfField(), field.place(values)))
      edit(std::string(field.name) + std::to_string(count++), form, *text);
  }
}

void edit_texts(TestDescription& test, const TextEditor& edit) {
  if (auto* const command = std::get_if<HistoryCommand>(&test.what)) edit("command", TextForm::command, command->line);
  if (auto* const nodes = std::get_if<MaelstromProgram>(&test.what)) edit("maelstrom", TextForm::command, nodes->options);
  FieldValues values = field_values(test);
  edit_texts(values, edit);
  if (test.is(kWithClients)) test.what = std::move(values.servers);
  test.expect.fail_on = std::move(values.fail_on);
  test.expect.rules = std::move(values.rules);
}

TextEditor collector_into(Secrets& secrets) {
  return [&secrets](const std::string&, TextForm form, const std::string& text) {
    secrets.add(form == TextForm::pattern ? Secrets::of_pattern(text) : Secrets(text));
  };
}

Secrets secrets_in_texts(TestDescription test) {
  Secrets secrets = secrets_in(field_values(test));
  if (!test.is(kWithClients)) edit_texts(test, collector_into(secrets));
  return secrets;
}

std::string text_without(const Secrets& secrets, TextForm form, const std::string& text) {
  return form == TextForm::pattern ? secrets.hidden_in_pattern(text) : secrets.hidden_in_command(text);
}

}  // namespace

bool may_have_secret(const TestField& field) { return field.type != "FILE" && field.type != "DIR" && !field.type.starts_with("SERVICE"); }

bool is_pattern(const TestField& field) { return field.type == "TEXT" || field.type == "/REGEX/"; }

Secrets secrets_in(FieldValues values) {
  values.servers.compose = {};
  Secrets secrets = secrets_of(values.servers);
  edit_texts(values, collector_into(secrets));
  return secrets;
}

Secrets secrets_of(const TestDescription& test) {
  Secrets secrets = secrets_in_texts(test);
  if (test.is(kWithClients) && test.servers().compose.is_used()) secrets.add(secrets_of(test.servers()));
  return secrets;
}

std::optional<std::string> unset_variable(const TestDescription& test) {
  return test.is(kWithClients) ? unset_variable(test.servers()) : std::nullopt;
}

TestDescription without_passwords(TestDescription test) {
  const Secrets secrets = secrets_in_texts(test);
  if (auto* const servers = std::get_if<ServersToRun>(&test.what)) servers->at = urls_without_passwords(servers->at);
  edit_texts(test, [&](const std::string&, TextForm form, std::string& text) { text = text_without(secrets, form, text); });
  for (KnownFailure& entry : test.expect.known)
    entry.log = Secrets::of_pattern(entry.log).hidden_in_pattern(secrets.hidden_in_pattern(entry.log));
  return test;
}

bool has_hidden_password(TestDescription test) {
  bool has_one = false;
  edit_texts(test, [&](const std::string&, TextForm, const std::string& text) { has_one = has_one || text.contains(Secrets::kHidden); });
  return has_one;
}

bool restore_passwords(TestDescription& test, TestDescription original) {
  const Secrets secrets = secrets_in_texts(original);
  std::map<std::string, std::string> originals;
  edit_texts(original, [&](const std::string& place, TextForm, const std::string& text) { originals[place] = text; });
  bool is_complete = true;
  edit_texts(test, [&](const std::string& place, TextForm form, std::string& text) {
    if (!text.contains(Secrets::kHidden)) return;
    const std::string &whole = originals[place], hidden = text_without(secrets, form, whole);
    if (may_hide(text, whole)) {
      text = whole;
    } else if (hidden != whole && text.ends_with(hidden)) {  // a run puts its own options before those of a Maelstrom test
      text.replace(text.size() - hidden.size(), hidden.size(), whole);
    } else {
      is_complete = false;
    }
  });
  return is_complete;
}

}  // namespace clio
