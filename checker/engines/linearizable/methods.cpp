// The table of methods. checker/engines/README.md shows it, and tests/checker/linearizable/methods_test.cpp holds the two together.
#include "checker/engines/linearizable/methods.hpp"

#include <memory>
#include <optional>

#include "checker/engines/linearizable/chains.hpp"
#include "checker/engines/linearizable/containers.hpp"
#include "checker/engines/linearizable/insertion.hpp"
#include "checker/engines/linearizable/narrowing.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/reductions.hpp"
#include "checker/engines/linearizable/zones.hpp"

namespace clio::linearizable {
namespace {

/// One key on its way through the table, with the forms of it that several methods use. Each form is built when it is first needed.
class Question {
 public:
  Question(const BaseRelations& of, KeyId which, Budget& within, Path way) : relations(&of), key(which), budget(within), path(way) {}
  /// Only the methods for registers can answer it.
  Question(const RegisterProblem& problem, Budget& within, Path way) : budget(within), path(way), register_(&problem) {}

  const RegisterProblem& as_register() {
    if (register_ == nullptr) register_ = &own_register_.emplace(register_problem(*relations, key));
    return *register_;
  }
  const Narrowed& narrowed() { return narrowed_ ? *narrowed_ : narrowed_.emplace(narrow(as_register())); }
  const ObjectProblem& as_object() {
    if (!object_) object_.emplace(object_problem(*relations, key)).budget = &budget;
    return *object_;
  }
  EagerSearch& eager() { return *(eager_ ? eager_ : eager_ = eager_search(as_object(), budget)); }

  const BaseRelations* const relations = nullptr;
  const KeyId key{};
  Budget& budget;
  const Path path;

 private:
  const RegisterProblem* register_ = nullptr;
  std::optional<RegisterProblem> own_register_;
  std::optional<Narrowed> narrowed_;
  std::optional<ObjectProblem> object_;
  std::unique_ptr<EagerSearch> eager_;
};

/// Nothing: the method does not apply to the key, or leaves it to the next one.
using Attempt = std::optional<KeyFinding>;

Attempt by_chains(Question& question) {
  const RegisterProblem& problem = question.as_register();
  const RegisterAnswer answer = chains_apply(problem) ? chains(problem) : RegisterAnswer{};
  return answer.answer == Answer::unknown ? Attempt() : finding_of(problem, answer);
}

Attempt by_distinct_values(const Question& question, KeyFinding (*decide)(const ValueSpans&)) {
  const std::optional<ValueSpans> values = ValueSpans::of(*question.relations, question.key);
  return values ? decide(*values) : Attempt();
}

Attempt by_insertion(Question& question) {
  std::optional<std::vector<OpId>> order = order_by_insertion(question.as_object(), question.budget);
  return order ? KeyFinding::satisfied(*std::move(order)) : Attempt();
}

template <class... Members>
constexpr unsigned bits_of(Members... members) {
  return ((1u << static_cast<unsigned>(members)) | ...);
}

struct Method {
  std::string_view name;
  unsigned objects, paths;
  Attempt (*attempt)(Question&);

  [[nodiscard]] bool takes(Object object, Path path) const { return (objects & bits_of(object)) != 0 && (paths & bits_of(path)) != 0; }
};

// Tests force Path::fast, the methods that never search, and Path::complete, the searches that suit every key.
constexpr unsigned kPolynomial = bits_of(Path::automatic, Path::fast), kGeneral = bits_of(Path::automatic, Path::complete),
                   kSpecial = bits_of(Path::automatic);
constexpr unsigned kRegisters = bits_of(Object::register_), kQueues = bits_of(Object::queue), kStacks = bits_of(Object::stack),
                   kUsers = bits_of(Object::user);

// clang-format off
constexpr Method kMethods[] = {
    {"zones",                 kRegisters,             kPolynomial, nullptr},  // see goes_to_zones()
    {"mutex as register",     bits_of(Object::mutex), kPolynomial, [](Question& q) -> Attempt { return reduced_mutex(*q.relations, q.key, q.budget, q.path); }},
    {"set as registers",      bits_of(Object::set),   kPolynomial, [](Question& q) -> Attempt { return reduced_set(*q.relations, q.key, q.budget, q.path); }},
    {"growing set",           bits_of(Object::set),   kPolynomial, [](Question& q) -> Attempt { return growing_set(*q.relations, q.key, q.budget); }},
    {"list as register",      bits_of(Object::list),  kPolynomial, [](Question& q) -> Attempt { return reduced_list(*q.relations, q.key, q.budget, q.path); }},
    {"one-way counter",       bits_of(Object::counter), kSpecial,  [](Question& q) -> Attempt { return one_way_counter(*q.relations, q.key, q.budget); }},
    {"chains",                kRegisters,             kPolynomial, by_chains},
    {"prompt timeouts",       kRegisters,             kSpecial,    [](Question& q) -> Attempt { return search_with_prompt_timeouts(q.as_register(), q.budget); }},
    {"short register search", kRegisters,             kGeneral,    [](Question& q) -> Attempt { return search_register_briefly(q.as_register(), q.budget); }},
    {"narrowing",             kRegisters,             kGeneral,    [](Question& q) -> Attempt { return refute_by_narrowing(q.as_register(), q.narrowed(), q.budget); }},
    {"register search",       kRegisters,             kGeneral,    [](Question& q) -> Attempt { return search_register(q.as_register(), q.narrowed(), q.budget); }},
    {"fifo",                  kQueues,                kPolynomial, [](Question& q) -> Attempt { return by_distinct_values(q, fifo); }},
    {"fifo search",           kQueues,                kSpecial,    [](Question& q) -> Attempt { return search_fifo(q.as_object(), q.budget); }},
    {"lifo",                  kStacks,                kPolynomial, [](Question& q) -> Attempt { return by_distinct_values(q, lifo); }},
    {"lifo search",           kStacks,                kSpecial,    [](Question& q) -> Attempt { return search_lifo(q.as_object(), q.budget); }},
    {"short eager search",    kUsers,                 kSpecial,    [](Question& q) -> Attempt { return q.eager().begin(); }},
    {"insertion",             kUsers,                 kSpecial,    by_insertion},
    {"eager search",          kUsers,                 kSpecial,    [](Question& q) -> Attempt { return q.eager().finish(); }},
    {"object search",         ~kRegisters,            kGeneral,    [](Question& q) -> Attempt { return search_object(q.as_object(), q.budget); }},
};
// clang-format on

KeyFinding first_answer(Object object, Question question, std::size_t skipped = 0) try {
  for (const Method& method : std::span(kMethods).subspan(skipped)) {
    if (method.attempt == nullptr || !method.takes(object, question.path)) continue;
    Attempt finding = method.attempt(question);
    if (!finding) continue;
    finding->method = std::string(method.name) + (finding->method.empty() ? "" : ", " + finding->method);
    return *std::move(finding);
  }
  return KeyFinding::unknown("only a search can decide this key");
} catch (const SpaceBudgetSpent&) {
  return KeyFinding::unknown(question.budget.reason());
}

}  // namespace

std::vector<std::string_view> method_names() {
  std::vector<std::string_view> names;
  for (const Method& method : kMethods) names.push_back(method.name);
  return names;
}

bool goes_to_zones(const BaseRelations& relations, KeyId key, Path path) {
  return kMethods[0].takes(relations.history().object(), path) && zones_apply(relations, key);
}

KeyFinding decide_key(const BaseRelations& relations, KeyId key, Budget& budget, Path path, std::size_t skipped) {
  return first_answer(relations.history().object(), Question(relations, key, budget, path), skipped);
}

KeyFinding decide_register(const RegisterProblem& problem, Budget& budget, Path path) {
  return first_answer(Object::register_, Question(problem, budget, path));
}

}  // namespace clio::linearizable
