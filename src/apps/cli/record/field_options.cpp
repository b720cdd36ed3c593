// Tested by tests/apps/cli/transcripts/record_servers.txt.
#include "src/apps/cli/record/field_options.hpp"

namespace clio {
namespace {

struct OptionAdder {
  CLI::App& command;
  const std::string option, about;

  CLI::Option* operator()(std::string* text) const { return command.add_option(option, *text, about); }
  CLI::Option* operator()(std::optional<std::string>* text) const {
    return command.add_option_function<std::string>(option, [text](const std::string& given) { *text = given; }, about);
  }
  CLI::Option* operator()(bool* flag) const { return command.add_flag(option, *flag, about); }
  CLI::Option* operator()(std::size_t* number) const {
    return command.add_option(option, *number, about)->check(CLI::Range(0, kFirstIdMax).description(""));
  }
  template <class T>
  CLI::Option* operator()(std::vector<T>* list) const {
    CLI::Option* const added = command.add_option(option, *list, about + ". May be repeated");
    return added->allow_extra_args(false)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  }
};

}  // namespace

CLI::Option* add_field_option(CLI::App& command, const TestField& field, FieldValues& values) {
  CLI::Option* const option = std::visit(OptionAdder{command, field.option(), std::string(field.about)}, field.place(values));
  if (!field.type.empty()) option->type_name(std::string(field.type));
  if (!field.otherwise.empty()) option->default_str(std::string(field.otherwise));
  return option->group(std::string(field.group));
}

void add_field_options(CLI::App& command, std::string_view group, FieldValues& values) {
  for (const TestField& field : test_fields()) {
    if (field.group == group) add_field_option(command, field, values);
  }
}

}  // namespace clio
