// A state is the kind's number and the state that it has there, so that whoever holds one needs no key.
// Tested by tests/adapters/objects/objects_by_key_test.cpp.
#include "adapters/objects/objects_by_key.hpp"

#include <algorithm>
#include <limits>
#include <optional>
#include <string_view>

#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

bool fits(std::string_view pattern, std::string_view name) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == name;
  if (!name.starts_with(pattern.substr(0, star))) return false;
  name.remove_prefix(star);
  pattern.remove_prefix(star + 1);
  for (std::size_t skipped = 0; skipped <= name.size(); ++skipped) {
    if (fits(pattern, name.substr(skipped))) return true;
  }
  return false;
}

class ObjectsByKey final : public UserObject {
 public:
  explicit ObjectsByKey(KindsByKey kinds) : kinds_(std::move(kinds)) {
    for (const auto& [pattern, kind] : kinds_) {
      name_ += (name_.empty() ? "" : " or ") + kind->name();
      source_ += pattern + "\n" + kind->source() + "\n";
      operations_.insert(operations_.end(), kind->operations().begin(), kind->operations().end());
    }
    sort_and_unique(operations_);
  }

  const std::string& name() const override { return name_; }
  const std::string& source() const override { return source_; }
  Value in_header() const override {
    Value::Members names;
    for (const auto& [pattern, kind] : kinds_) names.emplace_back(pattern, kind->in_header());
    return Value::object(std::move(names));
  }
  const std::vector<std::string>& operations() const override { return operations_; }
  /// Of all kinds that have it.
  bool only_reads(std::string_view operation) const override {
    return std::ranges::all_of(kinds_, [&](const auto& kind) {
      const std::vector<std::string>& own = kind.second->operations();
      return kind.second->only_reads(operation) || !std::ranges::binary_search(own, operation);
    });
  }
  std::string describe(const Call& call) const override { return kinds_[kind_of(call)].second->describe(call); }
  bool asks_who() const override {
    return std::ranges::any_of(kinds_, [](const auto& kind) { return kind.second->asks_who(); });
  }
  std::unique_ptr<Server> serve() const override { return std::make_unique<Servers>(*this); }

 private:
  class Servers final : public Server {
   public:
    explicit Servers(const ObjectsByKey& all) : all_(all) {
      for (const auto& [pattern, kind] : all.kinds_) servers_.push_back(kind->serve());
    }
    std::string initial(const Value& key, const Value& given) override {
      const std::size_t kind = all_.kind_of(key);
      return static_cast<char>(kind) + servers_[kind]->initial(key, given);
    }
    void step(std::string_view state, const Call& call, std::vector<std::string>& after) override {
      const std::size_t first = after.size();
      of(state).step(state.substr(1), call, after);
      for (std::size_t i = first; i < after.size(); ++i) after[i].insert(after[i].begin(), state.front());
    }
    std::vector<Value> answers(std::string_view state, const Call& call) override { return of(state).answers(state.substr(1), call); }
    std::string text_of(std::string_view state) override { return of(state).text_of(state.substr(1)); }

   private:
    Server& of(std::string_view state) { return *servers_[static_cast<unsigned char>(state.front())]; }
    const ObjectsByKey& all_;
    std::vector<std::unique_ptr<Server>> servers_;
  };

  [[nodiscard]] std::size_t kind_of(const Value& key) const {
    const std::string name = key.as_string() ? *key.as_string() : key.to_json();
    std::optional<std::size_t> closest;
    std::size_t most = 0;
    for (std::size_t i = 0; i < kinds_.size(); ++i) {
      const std::string& pattern = kinds_[i].first;
      const auto letters = pattern.size() - static_cast<std::size_t>(std::count(pattern.begin(), pattern.end(), '*'));
      if (!fits(pattern, name) || (closest && letters <= most)) continue;
      closest = i;
      most = letters;
    }
    if (closest) return *closest;
    throw UserObjectError("no object is specified for the key " + key.to_json() +
                          "; add a key pattern that matches this key, such as \"*\"");
  }
  [[nodiscard]] std::size_t kind_of(const Call& call) const {
    const Value* const key = call.request.member("key");
    return kind_of(key == nullptr ? Value() : *key);
  }

  KindsByKey kinds_;
  std::string name_, source_;
  std::vector<std::string> operations_;
};

}  // namespace

Result<std::shared_ptr<const UserObject>, std::string> objects_by_key(KindsByKey kinds) {
  if (kinds.empty() || kinds.size() > std::numeric_limits<unsigned char>::max())
    return Unexpected(std::string("expected 1 to 255 key patterns, each with the name of an object"));
  for (const auto& [pattern, kind] : kinds) {
    const Value asked = Value::object({{"key", "?"}, {"op", kind->operations().empty() ? "" : kind->operations().front()}});
    if (!(kind->serve()->key_of({.request = asked, .process = {}}) == Value("?")))
      return Unexpected(kind->name() + " has one state for all keys, so it cannot be selected by a key pattern");
  }
  return std::shared_ptr<const UserObject>(std::make_shared<const ObjectsByKey>(std::move(kinds)));
}

}  // namespace clio
