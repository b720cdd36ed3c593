#include "src/store/hand/step.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "checker/support/number_text.hpp"
#include "src/simulator/scenario/fault_table.hpp"

namespace clio::store {
namespace {

/// A step's first word, and what follows: a client, a node, the node that receives, an expected value, a value, a key, a message's name, or
/// its place. The key and the place are optional.
struct StepForm {
  std::string_view word, parts;
};
/// In the order of Step::What.
constexpr std::array<StepForm, 14> kForms{{{"write", "cnvk"},
                                           {"propose", "cnv"},
                                           {"read", "cnk"},
                                           {"give-up", "c"},
                                           {"deliver", "mntp"},
                                           {"drop", "mntp"},
                                           {"duplicate", "mntp"},
                                           {"timer", "np"},
                                           {"crash", "n"},
                                           {"restart", "n"},
                                           {"isolate", "n"},
                                           {"reconnect", "n"},
                                           {"wait", ""},
                                           {"cas", "cnevk"}}};

/// Reads a word such as "n2" or "-7".
template <class Number>
bool read_numbered(std::string_view word, std::string_view prefix, Number& number) {
  return word.starts_with(prefix) && read_number_text(word.substr(prefix.size()), number);
}

bool read_part(char part, std::string_view word, Step& step) {
  if (part == 'v') return read_numbered(word, "", step.value);
  if (part == 'e') return word == "null" || read_numbered(word, "", step.expected.emplace());
  if (part == 'k') return read_numbered(word, "k", step.key);
  if (part == 'p') return read_numbered(word, "", step.nth) && step.nth > 0;
  if (part == 'm') {
    step.message = word;
    return is_message_name(word);
  }
  std::uint16_t number = 0;
  if (!read_numbered(word, part == 'c' ? "c" : "n", number)) return false;
  if (part == 'c')
    step.client = session_at(number);
  else
    (part == 'n' ? step.node : step.to) = node_at(number);
  return true;
}

/// Removes an ending such as "crash n0 1" from the words, and returns it.
Step::Crash take_crash(std::vector<std::string_view>& words) {
  std::uint16_t node = 0;
  std::uint8_t sync = 0;
  if (words.size() < 4 || words[words.size() - 3] != "crash") return {};
  if (!read_numbered(words[words.size() - 2], "n", node) || !read_numbered(words.back(), "", sync) || sync == 0) return {};
  words.resize(words.size() - 3);
  return {node_at(node), sync};
}

}  // namespace

bool is_message_name(std::string_view word) {
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  return !word.empty() && word.find_first_not_of(kLetters) == std::string_view::npos;
}

std::string text_of(const Step& step) {
  const StepForm& form = kForms[static_cast<std::size_t>(step.what)];
  std::string text(form.word);
  for (const char part : form.parts) {
    if (part == 'c') text += " c" + std::to_string(index(step.client));
    if (part == 'n' || part == 't') text += ' ' + node_name(part == 'n' ? step.node : step.to);
    if (part == 'e') text += ' ' + (step.expected ? std::to_string(*step.expected) : "null");
    if (part == 'v') text += ' ' + std::to_string(step.value);
    if (part == 'k' && step.key > 0) text += " k" + std::to_string(step.key);
    if (part == 'm') text += ' ' + step.message;
    if (part == 'p' && step.nth > 1) text += ' ' + std::to_string(step.nth);
  }
  return step.crash.sync == 0 ? text : text + " crash " + node_name(step.crash.node) + ' ' + std::to_string(step.crash.sync);
}

std::optional<Step> step_in(std::string_view text) {
  constexpr std::string_view kBlanks = " \t";
  std::vector<std::string_view> words;
  for (std::size_t at = text.find_first_not_of(kBlanks); at < text.size(); at = text.find_first_not_of(kBlanks, at + words.back().size())) {
    words.push_back(text.substr(at, text.find_first_of(kBlanks, at) - at));
  }
  if (words.empty()) return std::nullopt;
  const Step::Crash crash = take_crash(words);
  const auto form = std::ranges::find_if(kForms, [&](const StepForm& one) { return one.word == run::in_table_words(words.front()); });
  if (form == kForms.end()) return std::nullopt;
  const std::size_t given = words.size() - 1, needed = std::min(form->parts.find_first_of("kp"), form->parts.size());
  if (given < needed || given > form->parts.size()) return std::nullopt;
  Step step{.what = static_cast<Step::What>(form - kForms.begin()), .crash = crash};
  for (std::size_t i = 0; i < given; ++i) {
    if (!read_part(form->parts[i], words[i + 1], step)) return std::nullopt;
  }
  return step;
}

}  // namespace clio::store
