#include "src/testing/maelstrom/clients/schema.hpp"

#include <vector>

#include "base/json/json_cursor.hpp"
#include "base/text/utf8.hpp"
#include "src/testing/maelstrom/mistakes.hpp"

namespace clio::maelstrom::clients {
namespace {

/// The innermost value that does not fit.
struct Misfit {
  std::string_view found, expected;
};

bool is_list(std::string_view json) { return json.starts_with('[') || json == "null"; }

std::string_view description_of(Shape shape) {
  switch (shape) {
    case Shape::any: return "any value";
    case Shape::integer: return "an integer";
    case Shape::list: return "a list";
    case Shape::append_steps:
    case Shape::register_steps: return "the list of the transaction's steps";
    case Shape::offsets: return R"(an object with an offset for each key, such as {"7": 2} or {})";
    case Shape::messages: return R"(an object with a list of [offset, message] pairs for each key, such as {"7": [[0, 1]]} or {})";
  }
  return {};
}

std::optional<Misfit> integer_misfit(std::string_view json) {
  if (integer_of(json)) return std::nullopt;
  return Misfit{json, is_integer(json) ? "a signed 64-bit integer" : "an integer"};
}

std::optional<Misfit> step_misfit(std::string_view step, Shape shape) {
  const bool appends = shape == Shape::append_steps;
  const std::vector<std::string_view> parts = items_of(step);
  const std::string function = parts.size() == 3 && parts[0].starts_with('"') ? JsonCursor(parts[0]).string().value_or("") : "";
  if (function == (appends ? "append" : "w")) return std::nullopt;
  if (function != "r")
    return Misfit{step, appends ? R"(["r", key, list] or ["append", key, value])" : R"(["r", key, value] or ["w", key, value])"};
  if (appends && !is_list(parts[2])) return Misfit{step, "a read that returns a list, or null if the key does not exist"};
  return std::nullopt;
}

std::optional<Misfit> messages_misfit(std::string_view list) {
  if (!is_list(list)) return Misfit{list, "a list of [offset, message] pairs"};
  for (const std::string_view pair : items_of(list)) {
    const std::vector<std::string_view> parts = items_of(pair);
    if (parts.size() != 2) return Misfit{pair, "a pair [offset, message]"};
    if (!integer_of(parts[0])) return Misfit{pair, "a pair [offset, message] whose offset is a signed 64-bit integer"};
  }
  return std::nullopt;
}

std::optional<Misfit> misfit_of(std::string_view json, Shape shape) {
  const Misfit whole{json, description_of(shape)};
  switch (shape) {
    case Shape::any: break;
    case Shape::integer: return integer_misfit(json);
    case Shape::list: return is_list(json) ? std::nullopt : std::optional(whole);
    case Shape::append_steps:
    case Shape::register_steps:
      if (!is_list(json)) return whole;
      for (const std::string_view step : items_of(json)) {
        if (const std::optional<Misfit> misfit = step_misfit(step, shape)) return misfit;
      }
      break;
    case Shape::offsets:
    case Shape::messages:
      if (!json.starts_with('{')) return whole;
      for (const auto& [key, value] : members_of(json)) {
        if (const std::optional<Misfit> misfit = shape == Shape::offsets ? integer_misfit(value) : messages_misfit(value)) return misfit;
      }
      break;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Mismatch> mismatch_of(const Request& request, const Fields& reply) {
  const auto mismatch = [&](const char* kind, const std::string& found, std::string_view expected) {
    return Mismatch{kind, "replied to " + std::string(request.type) + " " + found + "; expected " + std::string(expected)};
  };
  const std::string type = std::string(request.type) + "_ok";
  if (reply.string("type") != type) {
    const std::optional<std::string_view> found = reply.text("type");
    return mismatch("wrong-type", found ? "with the type " + excerpt(*found) : R"(without a "type")", in_quotes(type) + R"( or "error")");
  }
  const std::string_view field = request.reply_field;
  if (!field.empty()) {
    const std::optional<std::string_view> value = reply.text(field);
    if (!value) {
      return mismatch("missing-field", "without the field " + in_quotes(field),
                      "that field in every " + type + ", containing " + std::string(description_of(request.reply_shape)));
    }
    if (const std::optional<Misfit> misfit = misfit_of(*value, request.reply_shape)) {
      return mismatch("wrong-field", "with " + excerpt(misfit->found) + " in the field " + in_quotes(field), misfit->expected);
    }
  }
  for (const Fields::Field& other : reply.all()) {
    if (other.name == "type" || other.name == "in_reply_to" || other.name == "msg_id" || (!field.empty() && other.name == field)) continue;
    return mismatch("extra-field", "with the extra field " + in_quotes(other.name),
                    R"(only "type", )" + (field.empty() ? "" : in_quotes(field) + ", ") + R"("in_reply_to" and optionally "msg_id")");
  }
  if (const std::optional<std::string_view> id = reply.text("msg_id"); id && !is_integer(*id)) {
    return mismatch("wrong-field", "with " + excerpt(*id) + R"( in the field "msg_id")", R"(an integer, or no "msg_id")");
  }
  return std::nullopt;
}

}  // namespace clio::maelstrom::clients
