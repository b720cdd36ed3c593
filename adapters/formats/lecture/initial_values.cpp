// Textbooks write NIL, ⊥ or 0 for what a key holds before any write, and have no header that says so.
//
// The author's spelling becomes the key's initial value itself, so that explanations show it without knowing of spellings. Other spellings
// on the same key become that value too. A key that is deleted keeps null as its initial value, since a delete writes null.
//
// Tested by tests/adapters/lecture_spellings_test.cpp.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "adapters/formats/lecture/diagram.hpp"
#include "checker/history/initial_spelling.hpp"
#include "checker/support/listed.hpp"

namespace clio::lecture {
namespace {

/// How one key is used.
struct KeyUse {
  std::set<Value> literals;       // values that are no spelling of the initial value
  std::set<Value> put;            // everything that is written, enqueued or pushed
  std::optional<Value> spelling;  // the first spelling of the initial value that is read
};

std::string initial_key(const Value& key) { return key.as_string() != nullptr ? *key.as_string() : key.to_json(); }

template <class Visit>
void for_each_spelled(Diagram& diagram, Visit visit) {
  for (Entry& entry : diagram.entries) {
    for (SpelledOperation& operation : entry.operations) visit(operation);
  }
}

/// What the operation saw of its key, if anything.
SpelledValue* seen_by(SpelledOperation& operation) {
  return operation.kind == Kind::cas ? &operation.expected : operand_of(operation.kind) == Operand::result ? &operation.value : nullptr;
}

bool means_initial(const SpelledValue& value, const KeyUse& use, Object object) {
  const bool nil = value.form == SpelledValue::Form::nil, unwritten = !use.put.contains(value.value);
  if (object != Object::register_) return nil && unwritten && !value.value.is_null();
  return nil || (value.form == SpelledValue::Form::literal && value.value == Value(0) && unwritten);
}

/// What a read of "-" returned.
Value dash_value(const Header& header, const Value& key) {
  if (header.object == Object::set || header.object == Object::list) return Value::Array{};
  const auto own = header.initial_of.find(initial_key(key));
  const Value& initial = own != header.initial_of.end() ? own->second : header.initial;
  if (header.object == Object::text && initial.is_null()) return Value("");
  return header.object == Object::counter && initial.is_null() ? Value(0) : initial;
}

bool infers_initial(Object object) { return object == Object::register_ || object == Object::queue || object == Object::stack; }

/// The keys that the header does not name, with what is put into them.
std::map<std::string, KeyUse> uses_of_keys(Diagram& diagram, const Header& header) {
  std::map<std::string, KeyUse> uses;
  for_each_spelled(diagram, [&](SpelledOperation& operation) {
    const std::string key = initial_key(operation.key);
    if (header.initial_of.contains(key)) return;
    KeyUse& use = uses[key];
    if (operand_of(operation.kind) != Operand::result && operation.success) use.put.insert(operation.value.value);
    for (const SpelledValue* value : {&operation.value, &operation.expected}) {
      if (value->form == SpelledValue::Form::literal && value->value.as_string() != nullptr) use.literals.insert(value->value);
    }
  });
  return uses;
}

/// Returns the spellings of the initial value, in the order of the text.
std::vector<Value> infer_initial(Diagram& diagram, Header& header) {
  std::map<std::string, KeyUse> uses = uses_of_keys(diagram, header);
  std::vector<Value> spellings;
  for_each_spelled(diagram, [&](SpelledOperation& operation) {
    const auto use = uses.find(initial_key(operation.key));
    const SpelledValue* seen = seen_by(operation);
    if (use == uses.end() || seen == nullptr || !means_initial(*seen, use->second, header.object)) return;
    if (!use->second.spelling) use->second.spelling = seen->value;
    // A null that is written, or that a cas expects, needs no explanation.
    if (seen->value.is_null() && (operation.kind == Kind::cas || use->second.put.contains(Value()))) return;
    if (!std::ranges::contains(spellings, seen->value)) spellings.push_back(seen->value);
  });
  if (spellings.empty()) return spellings;
  const auto initial_for = [&](const KeyUse& use) {
    const Value wanted = use.spelling.value_or(spellings.front());
    const bool taken = use.literals.contains(wanted) || (use.put.contains(wanted) && (!use.spelling || wanted == Value(0)));
    return header.object != Object::register_ || taken || use.put.contains(Value()) ? Value() : wanted;
  };
  const auto nameless = uses.find(initial_key(Value()));  // the header cannot name this key
  header.initial = initial_for(nameless != uses.end() ? nameless->second : uses.size() == 1 ? uses.begin()->second : KeyUse());
  for (const auto& [key, use] : uses) {
    if (const Value initial = initial_for(use); initial != header.initial) header.initial_of.emplace(key, initial);
  }
  for_each_spelled(diagram, [&](SpelledOperation& operation) {
    const auto use = uses.find(initial_key(operation.key));
    if (use == uses.end() || !use->second.spelling) return;
    for (SpelledValue* value : {&operation.value, &operation.expected}) {
      if (means_initial(*value, use->second, header.object)) value->value = initial_for(use->second);
    }
  });
  return spellings;
}

}  // namespace

std::string resolve_initial_values(Diagram& diagram, Header& header, bool given) {
  std::vector<std::string> spellings;
  if (!given && infers_initial(header.object)) {
    for (const Value& spelling : infer_initial(diagram, header)) spellings.push_back(text_of(spelling));
  }
  for_each_spelled(diagram, [&](SpelledOperation& operation) {
    if (operation.value.form == SpelledValue::Form::dash || (operation.open && operation.kind == Kind::read)) {
      operation.value.value = dash_value(header, operation.key);
    }
  });
  if (spellings.empty()) return header.initial.is_null() ? std::string() : text_of(header.initial);
  const std::string spelled = listed(spellings, "or");
  if (header.object == Object::register_) {
    add_note(header,
             {"initial-spelling", std::string(kInitialSpellingNote) + spelled + "; to change that, add a line \"# initial: VALUE\""});
  } else {
    add_reader_note(header, "the result " + spelled + " was taken to mean that the " + std::string(name_of(header.object)) + " was empty");
  }
  return spellings.front();
}

bool needs_initial_header(const History& history) {
  if (!infers_initial(history.object())) return false;
  std::set<KeyId> zero_read, zero_written;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Value value = history.value_at(history.value(op)), expected = history.value_at(history.expected(op));
    for (const Value* one : {&value, &expected}) {
      if (one->as_string() != nullptr && is_nil_word(*one->as_string())) return true;
    }
    if (says_empty(history.kind(op), value)) return true;
    const bool refused = history.kind(op) == Kind::cas && !history.success(op);
    if (value == Value(0) && !refused) (history.kind(op) == Kind::read ? zero_read : zero_written).insert(history.key(op));
    if (expected == Value(0)) zero_read.insert(history.key(op));
  }
  std::erase_if(zero_read, [&](KeyId key) { return history.header().initial_of.contains(initial_key(history.key_name(key))); });
  return !std::ranges::includes(zero_written, zero_read);
}

}  // namespace clio::lecture
