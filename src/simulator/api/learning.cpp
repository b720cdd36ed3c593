// A wrong rule causes a false alarm, and a missing rule can hide a bug. So a shape gets a meaning only on this evidence:
//
// - acknowledged, swapped: every update with that response took effect at once, and the response does not look like an error;
// - value: the response contains a value that was written;
// - missing: it is a common response for new keys, from nodes that later returned these keys and then never gave it again.
//
// A remaining response counts as a rejection, unless it resembles an acknowledgement or a value. That an update has failed can never be
// learnt, because the same response may also report an unreachable leader.
//
// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/learning.hpp"

#include <algorithm>
#include <set>

#include "base/text/shell_word.hpp"
#include "src/simulator/api/changing_fields.hpp"
#include "src/simulator/api/questions.hpp"
#include "src/simulator/api/resemblance.hpp"
#include "src/simulator/api/response_fields.hpp"
#include "src/simulator/api/rules.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/support/text/regex.hpp"

namespace clio::api {
namespace {

using Effect = Observation::Effect;
using Phase = Observation::Phase;

constexpr const char* kRepeatedIds =
    "\nIf the requests contain a constant id or sequence number, the store may drop them as duplicates. Write {request_id} for a unique, "
    "increasing number, and {client_id} for the number of the client.";

/// A member such as "forwarded_by":{word} only names a node, so its presence does not change what a response promises.
std::string without_node_names(const Shape& shape) {
  static const Regex kMember(R"re("\w{0,32}([Bb]y|[Ff]rom|[Ll]eader|[Nn]ode|[Tt]o)":"?\{(word|numeric)\}"?|,)re");
  return kMember.replaced_in(shape.text(), "");
}

/// Throws a Question if no response contains the token. If the warm-up has failed, the learner reports that failure instead.
void expect_token(const std::string& name, const std::vector<Observation>& all, const std::string& likely) {
  if (std::ranges::any_of(all, [](const Observation& one) { return one.response.token.has_value(); })) return;
  if (std::ranges::count(all, Phase::main, &Observation::phase) == 0) return;
  throw Question{"no response has a JSON field, header or cookie named " + shell_quoted(name) +
                 (likely.empty() ? "." : "; did you mean --token " + shell_quoted(likely) + "?") + " The last responses to a write were" +
                 last_responses(all, Kind::write)};
}

/// Its members throw Question.
class Learner {
 public:
  Learner(Api api, const std::vector<Observation>& all, Hints hints)
      : given_(api), api_(std::move(api)), all_(all), hints_(std::move(hints)) {
    std::set<std::string> fields;  // the port of a node, such as that of the leader, changes under faults
    for (const Observation& one : all_) {
      const Tokens tokens = masked(one.response.text, one.request.key);
      for (std::size_t i = 0; i < tokens.size(); ++i) {
        const auto has_port = [&](const std::string& address) { return address.ends_with(":" + tokens[i].text); };
        if (tokens[i].has_digit() && std::ranges::any_of(hints_.addresses, has_port)) fields.insert(field_of(tokens, i));
      }
    }
    hints_.varying_fields.insert(hints_.varying_fields.end(), fields.begin(), fields.end());
  }

  Api learnt() {
    if (std::ranges::none_of(all_, [](const Observation& one) { return one.phase == Phase::main; })) ask_about_warm_up();
    std::optional<std::string> last_question;
    try {
      learn_all();
    } catch (const Question& question) {
      last_question = question.text;
    }
    std::vector<std::string> questions = questions_about(ambiguities_);
    if (last_question) questions.push_back(*last_question);
    if (!questions.empty()) throw Question{joined(questions, "\n\nAlso, ")};
    constexpr int kRequestsOfPrimaryRead = 3;
    if (api_.reads == Readers::primary) api_.timeout *= kRequestsOfPrimaryRead;
    api_.timeout = std::min(api_.timeout, kTimeoutMax);
    const Secrets secrets = secrets_of_requests(api_);
    for (auto& [meaning, rules] : api_.rules) {
      for (std::string& rule : rules) {
        if (!std::ranges::contains(given_.rules_for(meaning), rule)) rule = without_secrets(rule, secrets);
      }
    }
    return api_;
  }

 private:
  [[noreturn]] void ask_about_warm_up() const {
    const bool has_read_back = std::ranges::any_of(all_, [](const Observation& one) { return one.effect != Effect::none; });
    const std::string responses = "The last responses to " + shell_quoted(api_.write) + " were" + last_responses(all_, Kind::write) +
                                  "\nThe last responses to " + shell_quoted(api_.read) + " were" + last_responses(all_, Kind::read);
    if (has_read_back) throw Question{"only the first successful write could be read back. " + responses + kRepeatedIds};
    const auto is_framed = [](const Observation& one) { return one.response.state == Response::State::framed; };
    const std::string other_protocols =
        api_.protocol == Protocol::command || std::ranges::any_of(all_, is_framed) ? "" : std::string(" ") + kOtherProtocols + ".";
    throw Question{"no written value could be read back. " + responses + "\nCheck --write and --read, and that the nodes form a cluster." +
                       other_protocols,
                   false};
  }

  void learn_all() {
    using enum Meaning;
    learn(acknowledged, Kind::write, [&](const Shapes& shapes) { return of_success(acknowledged, shapes); });
    learn(value, Kind::read, [&](const Shapes& shapes) { return of_values(shapes); });
    if (!hints_.no_missing) learn(missing, Kind::read, [&](const Shapes& shapes) { return of_missing(shapes); });
    if (!api_.cas.empty()) learn(swapped, Kind::cas, [&](const Shapes& shapes) { return of_success(swapped, shapes); });
    expect_working_updates();
    expect_no_success_without_server();
    list_rejections();
    if (api_.reads == Readers::sticky) list_wrong_nodes();
  }

  /// The observations after the warm-up that the rules so far give this meaning.
  [[nodiscard]] Observations with_meaning(Kind kind, std::optional<Meaning> meaning) const {
    const RuleSet rules(api_);
    Observations some;
    for (const Observation& one : all_) {
      if (one.phase == Phase::main && one.request.kind == kind && rules.interpret(one.request, one.response).meaning == meaning)
        some.push_back(&one);
    }
    return some;
  }
  [[nodiscard]] Shapes unexplained(Kind kind) const {
    return shapes_of(api_.protocol, with_meaning(kind, std::nullopt), hints_.varying_fields);
  }

  void learn(Meaning meaning, Kind kind, const std::function<Shapes(Shapes)>& choose) {
    std::vector<std::string>& rules = api_.rules[meaning];
    if (rules.empty()) {
      const bool needs_rule = meaning == Meaning::acknowledged || meaning == Meaning::value;
      if (needs_rule && unexplained(kind).empty())
        throw Question{"cannot learn a pattern for --" + name_of(meaning) +
                       ", because your other patterns already match every response:" + last_responses(all_, kind)};
      for (const Shape& shape : choose(unexplained(kind))) rules.push_back(shape.text());
    } else if (with_meaning(kind, meaning).empty()) {
      throw Question{"--" + name_of(meaning) +
                     " matches none of the responses. A pattern must match a whole response, with JSON fields in sorted order. "
                     "The unmatched responses were" +
                     quotation(unexplained(kind))};
    }
    for (const Observation* one : with_meaning(kind, meaning)) api_.timeout = std::max(api_.timeout, 2 * one->took);
  }

  /// A field whose 0 has the same meaning as its other numbers gets one rule. A time of 0 in a success is a duration.
  static Shapes without_special_zeros(Shapes shapes) {
    for (Shape& shape : shapes) {
      for (Shape& other : shapes) {
        const auto is_alike = [](const Token& a, const Token& b) {
          const auto is_open = [](const Token& token) {
            return token.text == "0" || token.text == "{number}" || token.text == "{numeric}" || token.text == "{word}";
          };
          return a.text == b.text || (is_open(a) && is_open(b));
        };
        if (&other == &shape || shape.seen.empty() || other.seen.empty() || !std::ranges::equal(shape.pattern, other.pattern, is_alike))
          continue;
        for (std::size_t i = 0; i < shape.pattern.size(); ++i) {
          std::string& text = shape.pattern[i].text;
          if (text == other.pattern[i].text || text == "{word}") continue;
          text = other.pattern[i].text == "{word}" ? "{word}" : "{numeric}";
        }
        shape.seen.insert(shape.seen.end(), other.seen.begin(), other.seen.end());
        other.seen.clear();
      }
    }
    std::erase_if(shapes, [](const Shape& shape) { return shape.seen.empty(); });
    for (Shape& shape : shapes) {
      for (std::size_t i = 0; i < shape.pattern.size(); ++i) {
        if (shape.pattern[i].text == "0" && is_time(shape.pattern, i)) shape.pattern[i].text = "{numeric}";
      }
    }
    return shapes;
  }

  /// Inserts and overwrites may have different responses. Two responses in one situation may promise different things.
  Shapes with_ambiguity_noted(Meaning meaning, const char* subject, Shapes shapes,
                              const std::function<bool(const Shape&, const Observation&)>& situation_of) {
    shapes = without_special_zeros(std::move(shapes));
    std::map<bool, const Shape*> by_situation;
    for (const Shape& shape : shapes) {
      for (const Observation* one : shape.seen) {
        const Shape& other = *by_situation.emplace(situation_of(shape, *one), &shape).first->second;
        if (&other == &shape || without_node_names(other) == without_node_names(shape)) continue;
        const std::vector<std::size_t> numbers = other_numbers(other.pattern, masked(one->response.text, one->request.key));
        const bool is_field = !numbers.empty() && numbers.front() > 0;
        ambiguities_.push_back({meaning, subject, other, shape, shapes, is_field ? field_of(shape.pattern, numbers.front()) : ""});
        return shapes;
      }
    }
    return shapes;
  }

  /// An option stops the learning of its meaning, so a suggestion must cover every success.
  [[nodiscard]] std::string options_of_successes(Meaning meaning, Shapes shapes) const {
    std::erase_if(shapes, [&](const Shape& shape) {
      return looks_like_error(api_.protocol, shape.pattern) ||
             std::ranges::max(shape.seen, {}, &Observation::effect)->effect == Effect::none;
    });
    return joined(shapes, " ", [&](const Shape& shape) { return option(meaning, shape); });
  }

  [[nodiscard]] Shapes of_success(Meaning meaning, const Shapes& shapes) {
    const char* const subject = meaning == Meaning::acknowledged ? "a write" : "a compare-and-set";
    std::map<Effect, Shapes> by_worst_effect;
    Shapes with_effect;
    for (const Shape& shape : shapes) {
      const auto [worst, best] = std::ranges::minmax(shape.seen, {}, &Observation::effect);
      if (best->effect == Effect::none) continue;
      with_effect.push_back(shape);
      if (looks_like_error(api_.protocol, shape.pattern)) continue;
      if (worst->effect == Effect::none) {
        throw Question{std::string("the store sent the same response both when ") + subject + " took effect and when it did not:" +
                       quotation({shape}) + "\nIf this response means success (and the store therefore lost an update), pass " +
                       options_of_successes(meaning, shapes) + "\nIf it guarantees nothing, pass " + option(Meaning::unknown, shape) +
                       (!api_.write.contains("{request_id}") ? kRepeatedIds : "")};
      }
      by_worst_effect[worst->effect].push_back(shape);
    }
    if (by_worst_effect.empty()) {
      throw Question{
          std::string("no response to ") + subject + " looks like a success:" +
          (with_effect.empty() ? last_responses(all_, meaning == Meaning::swapped ? Kind::cas : Kind::write) : quotation(with_effect)) +
          (with_effect.empty()
               ? "\nCheck the request template. Clio needs a response that acknowledges the update."
               : "\nIf the store guarantees that the update has taken effect, pass " + option(meaning, with_effect.front()))};
    }
    // If all updates take effect late, the store acknowledges them early.
    return with_ambiguity_noted(meaning, subject, by_worst_effect.rbegin()->second,
                                [](const Shape&, const Observation& one) { return one.first_value == 0; });
  }

  [[nodiscard]] Shapes of_values(Shapes shapes) {
    if (const auto question = question_about_other_keys(api_.protocol, with_meaning(Kind::read, std::nullopt))) throw Question{*question};
    std::erase_if(shapes, std::not_fn(&Shape::has_value));
    if (shapes.empty())
      throw Question{"no read can be checked, because your --unknown or --missing patterns match every response that contains a value"};
    return with_ambiguity_noted(Meaning::value, "a read", shapes, [](const Shape& shape, const Observation& one) {
      return match(shape.pattern, masked(one.response.text, one.request.key)) == one.first_value;
    });
  }

  [[nodiscard]] Shapes of_missing(const Shapes& shapes) {
    const Observations values = with_meaning(Kind::read, Meaning::value);
    std::map<std::pair<std::size_t, std::string>, const Observation*> first_return;  // by node and key
    for (const Observation* one : values) first_return.emplace(std::pair(one->node, one->request.key), one);
    const auto return_after = [&](const Observation* one) {
      const auto found = first_return.find({one->node, one->request.key});
      return found == first_return.end() ? std::nullopt : std::optional(found->second > one);
    };
    const auto is_evidence = [&](const Observation* one) { return one->key_is_new && return_after(one) == true; };
    const auto new_reads =
        std::ranges::count_if(all_, [&](const Observation& one) { return one.request.kind == Kind::read && is_evidence(&one); });
    Shapes safe, recurring;
    for (Shape shape : shapes) {
      if (4 * std::ranges::count_if(shape.seen, is_evidence) < std::max<std::ptrdiff_t>(new_reads, 1)) continue;
      const bool recurs = std::ranges::any_of(shape.seen, [&](const Observation* one) { return return_after(one) == false; });
      (recurs ? recurring : safe).push_back(std::move(shape));
    }
    const auto is_server_error = [&](const Shape& shape) { return api_.protocol == Protocol::http && shape.text().starts_with('5'); };
    if (!std::ranges::all_of(safe, is_server_error)) std::erase_if(safe, is_server_error);
    if (safe.empty() && !recurring.empty() && std::ranges::none_of(with_meaning(Kind::read, Meaning::unknown), is_evidence))
      ask_about_missing(recurring.front(),
                        "a node also sent this response for an existing key, whose value that node had already returned");
    for (const Shape& shape : safe) expect_no_other_meaning(shape, values);
    return with_ambiguity_noted(Meaning::missing, "a read of a new key", safe, [](const Shape&, const Observation&) { return true; });
  }

  void expect_no_other_meaning(const Shape& missing, const Observations& values) const {
    if (api_.protocol == Protocol::http && missing.text().starts_with('5'))
      ask_about_missing(missing, "a 5xx status usually indicates an error");
    for (const Shape& write : unexplained(Kind::write)) {
      if (write.text() == missing.text()) ask_about_missing(missing, "a rejected write received the same response:" + quotation({write}));
    }
    for (const Observation& one : all_) {
      if (one.phase == Phase::without_server && one.request.kind == Kind::read &&
          match(missing.pattern, masked(one.response.text, one.request.key)))
        ask_about_missing(missing, "the command gives the same response if it cannot reach the node");
    }
    const Response& response = missing.seen.front()->response;
    for (const Observation* one : response.state == Response::State::unframed ? values : Observations()) {
      const Tokens whole = masked(one->response.text, one->request.key);
      if (response.lines < std::max<std::size_t>(one->response.lines, 1) &&
          is_beginning_of(whole, masked(response.text, missing.seen.front()->request.key)))
        ask_about_missing(missing,
                          "a crash could produce the same text by truncating this longer response:" + quotation({one}, text_of(whole)));
    }
  }

  [[noreturn]] static void ask_about_missing(const Shape& shape, const std::string& doubt) {
    throw Question{"this response to a read of a new key may mean that the key is missing:" + quotation({shape}) + "\nBut " + doubt +
                   "\nTo check only the reads that return a value, pass --no-missing"
                   "\nIf the response always means that the key is missing, pass " +
                   option(Meaning::missing, shape)};
  }

  void expect_working_updates() const {
    for (const Observation& one : all_) {
      if (one.request.kind == Kind::cas && one.request.expected != one.last_value && one.effect != Effect::none)
        throw Question{"a compare-and-set took effect although the key did not have the expected value. The response was" +
                       quotation({&one}, one.response.text) + "\nCheck --cas. If the template is correct, this is a bug in the store."};
    }
    for (const Observation* one : with_meaning(Kind::write, Meaning::acknowledged)) {
      if (one->effect != Effect::none || !given_.rules_for(Meaning::acknowledged).empty()) continue;
      const std::string text = text_of(masked(one->response.text, one->request.key));
      throw Question{"this response fits the pattern of an acknowledgement, but the write did not take effect:" + quotation({one}, text) +
                     "\nIf it guarantees nothing, pass " + option(Meaning::unknown, text) + "\nIf it means success, pass " +
                     options_with(Meaning::acknowledged, {.pattern = tokens_of(text), .seen = {}})};
    }
    if (std::ranges::all_of(with_meaning(Kind::write, Meaning::acknowledged), [](const Observation* one) { return one->first_value == 0; }))
      throw Question{
          "no write to an existing key was acknowledged. The unmatched responses were" + quotation(unexplained(Kind::write)) +
          "\nThe --write request must work for both new and existing keys, and --acknowledged must match the response in each case."};
  }

  void expect_no_success_without_server() const {
    if (!given_.rules_for(Meaning::acknowledged).empty()) return;
    const RuleSet rules(api_);
    for (const Observation& one : all_) {
      if (one.phase != Phase::without_server || rules.interpret(one.request, one.response).meaning != Meaning::acknowledged) continue;
      throw Question{"the --write command gives its usual response even if it cannot reach the node:\n  " + one.response.text +
                     "\nClio needs a command whose exit status or output shows whether the store has acknowledged the write."};
    }
  }

  /// Setting such a response aside could hide a lost write or a stale read. The user's own rules settle what the probe cannot refute.
  void expect_no_success(const Shape& shape, const RuleSet& rules) const {
    const auto is_evidence = [&](const Observation* one) {
      return one->phase == Phase::main && (shape.kind == Kind::write || (one->last_value != 0 && !hints_.no_missing));
    };
    const auto sample = std::ranges::find_if(shape.seen, is_evidence);
    if (sample == shape.seen.end()) return;
    const Interpretation found = rules.interpret((*sample)->request, (*sample)->response);
    const auto has_same_node = [&](const Observation* one) { return one->node == (*sample)->node; };
    if (found.changed_field == run::kLikeMissing && std::ranges::any_of(with_meaning(Kind::read, Meaning::value), has_same_node)) {
      throw Question{"a read of a key that had been written returned a response that may mean that the key is missing:" +
                     quotation({shape}) + "\nIf it does, pass " + options_with(Meaning::missing, shape) +
                     "\nIf it guarantees nothing, pass " + option(Meaning::unknown, shape)};
    }
    if (found.resembled != Meaning::acknowledged && found.resembled != Meaning::value) return;
    const Meaning meaning = *found.resembled;
    const Effect worst = std::ranges::min(shape.seen, {}, &Observation::effect)->effect;
    const bool is_dropped = shape.kind == Kind::write && worst == Effect::none;
    if (!given_.rules_for(meaning).empty() && !is_dropped) return;
    const std::string if_rejection = "\nIf it guarantees nothing, pass " + option(Meaning::unknown, shape);
    if (meaning == Meaning::value) {
      throw Question{"a read of a key that had been written returned an empty value, or one that no client wrote:" + quotation({shape}) +
                     "\nThe store may have corrupted a value. If the response means that the key is missing, pass " +
                     options_with(Meaning::missing, shape) + if_rejection};
    }
    constexpr std::array kDoubts{"the write did not take effect", "the write took effect only later", "it also mentions a problem"};
    throw Question{std::string("this response resembles an acknowledgement, but ") + kDoubts.at(static_cast<std::size_t>(worst)) + ":" +
                   quotation({shape}) + "\nIf it means success, pass " + options_with(meaning, shape) + if_rejection};
  }

  /// Returns the options for the present rules with this meaning, and for the shape.
  [[nodiscard]] std::string options_with(Meaning meaning, const Shape& shape) const {
    std::vector<std::string> rules = api_.rules_for(meaning);
    rules.push_back(shape.text());
    return joined(rules, " ", [&](const std::string& rule) { return option(meaning, rule); });
  }

  /// Lists the errors that came only from nodes which never served that kind of request, as is usual for followers.
  void list_wrong_nodes() {
    const RuleSet rules(api_);
    std::set<std::pair<std::size_t, Kind>> served;
    Observations errors;
    for (const Observation& one : all_) {
      const Meaning meaning = rules.interpret(one.request, one.response).meaning.value_or(Meaning::rejected);
      if (meaning < Meaning::rejected) served.emplace(one.node, one.request.kind);
      if (meaning == Meaning::rejected && one.phase == Phase::main && one.request.kind != Kind::cas) errors.push_back(&one);
    }
    std::set<std::string> patterns;
    for (const Shape& shape : shapes_of(api_.protocol, errors, hints_.varying_fields)) {
      const auto is_temporary = [&](const Observation* one) {
        return served.contains({one->node, one->request.kind}) && match(shape.pattern, masked(one->response.text, one->request.key));
      };
      if (std::ranges::none_of(errors, is_temporary)) patterns.insert(shape.text());
    }
    std::erase_if(api_.rules[Meaning::rejected], [&](const std::string& rule) { return patterns.contains(rule); });
    api_.rules[Meaning::wrong_node].assign(patterns.begin(), patterns.end());
  }

  /// The gate does not warn about these responses.
  void list_rejections() {
    constexpr std::size_t kRejectionsMax = 12;
    const RuleSet rules(api_);
    Observations doubtful;
    for (const Observation& one : all_) {
      const Interpretation found = rules.interpret(one.request, one.response);
      const bool needs_rule = !found.unmatched.empty() || (api_.protocol == Protocol::lines && !found.meaning && one.response.lines != 1);
      if (needs_rule && (one.phase == Phase::main || found.changed_field.empty())) doubtful.push_back(&one);
    }
    const Observations values = with_meaning(Kind::read, Meaning::value);
    std::set<std::string> patterns;
    for (const Shape& shape : shapes_of(api_.protocol, doubtful, hints_.varying_fields)) {
      const auto is_matched = [&](const Observation* one) {
        return match(shape.pattern, masked(one->response.text, one->request.key)).has_value();
      };
      if (shape.kind == Kind::read && std::ranges::any_of(values, is_matched)) {
        throw Question{
            "a read returned a number that no client wrote:" + quotation({shape.seen.front()}, shape.seen.front()->response.text) +
            "\nThe store may have corrupted a value. If the response has another meaning, pass it as --missing or --unknown."};
      }
      expect_no_success(shape, rules);
      const Observation& sample = *shape.seen.front();
      if (rules.may_be_success(shape.kind, masked(sample.response.text, sample.request.key), sample.response)) {
        if (sample.phase == Phase::main) api_.rules[Meaning::unknown].push_back(shape.text());  // the user's own rules have left it out
      } else if (patterns.size() < kRejectionsMax) {
        patterns.insert(shape.text());
      }
    }
    api_.rules[Meaning::rejected].assign(patterns.begin(), patterns.end());
  }

  const Api given_;
  Api api_;
  const std::vector<Observation>& all_;
  Hints hints_;
  std::vector<Ambiguity> ambiguities_;  ///< learning goes on as if their shapes meant the same, so that the user is asked only once
};

}  // namespace

Result<Learnt, Question> learn_rules(Api api, std::vector<Observation> observations, const Hints& hints) try {
  std::set<std::size_t> writers;
  for (const Observation& one : observations) {
    if (one.effect != Effect::none) writers.insert(one.node);
  }
  const auto is_follower_read = [&](const Observation& one) {
    return one.phase == Phase::main && one.request.kind == Kind::read && !writers.contains(one.node);
  };
  if (api.reads == Readers::primary) std::erase_if(observations, is_follower_read);
  const ChangingFields changing = changing_fields(observations, hints.varying_fields);
  if (!api.token.empty()) expect_token(api.token, observations, changing.likely_token);
  api.varies = changing.compound;
  for (Observation& one : observations)
    one.response = with_fields_set_aside(std::move(one.response), {.varies = api.varies}, one.request.kind);
  return Learnt{Learner(api, observations, hints).learnt(), api.token.empty() ? changing.likely_token : ""};
} catch (Question& question) {
  question.text = without_secrets(question.text, secrets_of_requests(api));
  return Unexpected(question);
}

}  // namespace clio::api
