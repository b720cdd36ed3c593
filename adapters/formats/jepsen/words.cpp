// Tested by tests/adapters/jepsen_events_test.cpp.
#include "adapters/formats/jepsen/words.hpp"

#include <algorithm>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/lint/lint_tally.hpp"
#include "adapters/table/table.hpp"
#include "checker/support/listed.hpp"

namespace clio::jepsen {
namespace {

constexpr std::size_t kKeptMax = 256;  // words that are remembered

Function function_of(Kind kind) {
  switch (kind) {
    case Kind::read: return Function::read;
    case Kind::write: return Function::write;
    case Kind::cas: return Function::cas;
    case Kind::erase: return Function::erase;
    case Kind::add: return Function::add;
    case Kind::remove: return Function::remove;
    case Kind::enqueue: return Function::enqueue;
    case Kind::dequeue: return Function::dequeue;
    case Kind::push: return Function::push;
    case Kind::pop: return Function::pop;
    case Kind::append: return Function::append;
    case Kind::acquire: return Function::acquire;
    case Kind::release: return Function::release;
    case Kind::scan:
    case Kind::call: return Function::call;
    case Kind::contains: break;
  }
  return Function::other;
}

}  // namespace

Words::Words(const ReadOptions& options) : names_(options), mapped_(!options.columns.empty()), has_object_(options.object != nullptr) {}

Function Words::function(std::string_view word) {
  const Function own = function_named(word);
  if (own != Function::other && !mapped_) return own;
  if (const auto known = functions_.find(word); known != functions_.end()) return known->second;
  const std::optional<Kind> kind = own == Function::other || names_.maps_operation(word) ? names_.operation(word) : std::nullopt;
  const Function function = kind ? function_of(*kind) : own;
  if (kind && function != Function::other && !names_.maps_operation(word)) {
    const std::string clio = kind == Kind::call ? *names_.call(word) : std::string(name_of(*kind));
    if (!names::is_field_name(clio)) note_meaning(clio, word);
  }
  if (functions_.size() < kKeptMax) functions_.emplace(word, function);
  return function;
}

std::optional<Type> Words::type(std::string_view word) const {
  if (!mapped_) {
    if (const std::optional<Type> own = type_named(word)) return own;
  }
  const std::optional<names::Outcome> outcome = names_.outcome(word);
  if (!outcome) return std::nullopt;
  if (!type_named(word) && !names_.maps_outcome(word)) note_meaning(names::name_of(*outcome), word);
  switch (*outcome) {
    case names::Outcome::invoke: return Type::invoke;
    case names::Outcome::ok: return Type::ok;
    case names::Outcome::fail: return Type::fail;
    case names::Outcome::unknown: return Type::info;
  }
  return std::nullopt;
}

std::optional<names::Field> Words::field(std::string_view word) {
  if (const auto known = fields_.find(word); known != fields_.end()) return known->second;
  const std::optional<names::Field> field = names_.field(word);
  if (fields_.size() < kKeptMax) fields_.emplace(word, field);
  return field;
}

void Words::note_meaning(std::string_view clio, std::string_view word) const {
  const auto same = [&](const auto& known) { return known.second == word && (known.first.empty() || known.first == clio); };
  if (clio != word && meanings_.size() < kKeptMax && !word.contains('\n') && std::ranges::none_of(meanings_, same))
    meanings_.emplace_back(clio, word);
}

void Words::doubt(std::string_view word) {
  note_meaning("", word);
  for (auto& [clio, known] : meanings_) {
    if (known == word) clio.clear();
  }
}

void Words::report(const ReadOptions& options) const {
  auto mapping = meanings_;
  std::erase_if(mapping, [](const auto& pair) { return pair.first.empty(); });
  if (options.read_as != nullptr && !mapping.empty()) *options.read_as = table::mapping_text(options, mapping);
}

bool Words::skips(std::string_view name, const Event& event) {
  const std::vector<std::string>& ignored = names_.columns_of(names::Field::ignore);
  if (ignored.empty() || name.empty()) return false;
  const std::string word(name.front() == '"' ? name.substr(1, name.size() - 2) : name.substr(name.front() == ':' ? 1 : 0));
  if (!std::ranges::contains(ignored, word)) return false;
  const bool known = has_object_ ? names_.call(word).has_value() : event.function != Function::other && event.function != Function::call;
  if (known || event.who.contains("nemesis")) return false;
  Skipped& skipped = skipped_[word];
  ++(event.type == Type::invoke ? skipped.invocations : skipped.completions);
  return true;
}

Warning Words::skipped() const {
  std::vector<std::string> counts;
  for (const auto& [word, skipped] : skipped_)
    counts.push_back(
        counted(std::max(skipped.invocations, skipped.completions), table::shown(word) + " operation", table::shown(word) + " operations"));
  return {"skipped-operations", counts.empty() ? "" : "skipped " + listed(counts) + ", as --columns specifies"};
}

std::string Words::without_effect() const {
  for (std::size_t i = 0; i < names::kFields; ++i) {
    const auto field = static_cast<names::Field>(i);
    const std::vector<std::string>& columns = names_.columns_of(field);
    const auto seen = [&](const std::string& column) {
      return std::ranges::any_of(
          fields_, [&](const auto& known) { return known.first == column || names::plain_word(known.first) == names::plain_word(column); });
    };
    if (field == names::Field::ignore || columns.empty() || std::ranges::any_of(columns, seen)) continue;
    return "found no field " + table::shown(columns.front()) + ", although --columns says that this field contains the " +
           std::string(names::name_of(field));
  }
  return {};
}

}  // namespace clio::jepsen
