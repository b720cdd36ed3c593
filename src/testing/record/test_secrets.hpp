#pragma once

#include "src/support/text/secrets.hpp"
#include "src/testing/record/fields.hpp"

// Finds and hides the secrets of a whole test. The table of fields says which texts there are, so a new field needs no line here.
namespace clio {

/// False for a field that names files or services. These names are not secrets.
[[nodiscard]] bool may_have_secret(const TestField& field);
/// True for a field that contains plain text or a regular expression, and not a command.
[[nodiscard]] bool is_pattern(const TestField& field);

/// Returns the secrets in the fields and in the server file. Those that Compose supplies are not included.
[[nodiscard]] Secrets secrets_in(FieldValues values);
/// Returns everything that the files and messages of a run must not contain.
[[nodiscard]] Secrets secrets_of(const TestDescription& test);

/// Returns the name of an {env.NAME} in the test that the environment lacks.
[[nodiscard]] std::optional<std::string> unset_variable(const TestDescription& test);

/// Returns a copy of the test with *** in place of each secret.
[[nodiscard]] TestDescription without_passwords(TestDescription test);
[[nodiscard]] bool has_hidden_password(TestDescription test);
/// Reverses without_passwords() by copying texts from `original`. Returns false if one of them has changed or is missing.
bool restore_passwords(TestDescription& test, TestDescription original);

}  // namespace clio
