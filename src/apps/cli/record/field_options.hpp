#pragma once

#include <CLI/CLI.hpp>

#include "src/testing/record/fields.hpp"

namespace clio {

/// Adds the option that sets this field in `values`, which must outlive the command.
CLI::Option* add_field_option(CLI::App& command, const TestField& field, FieldValues& values);
/// Adds the options of all fields under this heading.
void add_field_options(CLI::App& command, std::string_view group, FieldValues& values);

}  // namespace clio
