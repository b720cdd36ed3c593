#pragma once

#include "src/support/json/members.hpp"
#include "src/testing/record/fields.hpp"

// How a subject in a gate's configuration spells the fields of a test.
namespace clio {

/// Throws WrongMember.
[[nodiscard]] FieldValues fields_of_subject(Members& subject);
/// The inverse of fields_of_subject(). Fields that are not set are omitted.
[[nodiscard]] nlohmann::ordered_json subject_with_fields(FieldValues values);

/// Returns the parts of docs/schema/gate.schema.json that follow from the tables: for each definition, the properties to put there.
[[nodiscard]] nlohmann::ordered_json generated_gate_schema();

}  // namespace clio
