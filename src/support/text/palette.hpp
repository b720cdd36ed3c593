#pragma once

#include <array>
#include <string>
#include <string_view>

#include "checker/verdict.hpp"

namespace clio {

/// The colours of figures. They are readable on light and dark backgrounds, and colour-blind readers can distinguish them.
inline constexpr std::string_view kBlue = "#2f81d6", kOrange = "#d55e00", kGreen = "#009e73", kPurple = "#a06ac2", kYellow = "#b58900",
                                  kPink = "#c9568f", kGrey = "#7d8590";
inline constexpr std::string_view kFaultColour = kOrange;
[[nodiscard]] constexpr std::string_view series_colour(std::size_t i) {
  constexpr std::array kColours{kBlue, kOrange, kGreen, kPurple, kYellow, kPink, kGrey};
  return kColours[i % kColours.size()];
}

/// The colours in which an edge of a cycle is drawn. Reads-from is green, anti-dependency is red or orange, and the other relations have
/// neutral colours.
struct RelationColours {
  std::string_view terminal;  ///< the colour code in an ANSI escape sequence
  std::string_view figure;
  std::string_view graph;  ///< a Graphviz colour name, for a graph that shows only the counterexample
};
[[nodiscard]] constexpr RelationColours colours_of(Relation relation) {
  switch (relation) {
    case Relation::session_order: return {"36", kGrey, "black"};
    case Relation::reads_from: return {"32", kGreen, "forestgreen"};
    case Relation::write_order: return {"34", kBlue, "mediumblue"};
    case Relation::anti_dependency: return {"31", kOrange, "crimson"};
    case Relation::real_time: return {"35", kPurple, "gray40"};
    case Relation::visibility: return {"33", kYellow, "darkorange3"};
  }
  return {};
}

/// The few colours that the text reports use. If colour is disabled, every function returns its text unchanged.
class Palette {
 public:
  explicit Palette(bool coloured = false) : coloured_(coloured) {}

  [[nodiscard]] std::string good(std::string_view text) const { return in("32", text); }
  [[nodiscard]] std::string bad(std::string_view text) const { return in("31", text); }
  [[nodiscard]] std::string doubtful(std::string_view text) const { return in("33", text); }
  [[nodiscard]] std::string strong(std::string_view text) const { return in("1", text); }
  [[nodiscard]] std::string faint(std::string_view text) const { return in("2", text); }
  [[nodiscard]] std::string of(Relation relation, std::string_view text) const { return in(colours_of(relation).terminal, text); }
  [[nodiscard]] std::string of(Answer answer, std::string_view text) const {
    return answer == Answer::satisfied ? good(text) : answer == Answer::violated ? bad(text) : doubtful(text);
  }
  /// Returns the symbol for a verdict: ✓, ✗ or ?.
  [[nodiscard]] std::string sign(Answer answer) const {
    return of(answer, answer == Answer::satisfied ? "✓" : answer == Answer::violated ? "✗" : "?");
  }

 private:
  [[nodiscard]] std::string in(std::string_view code, std::string_view text) const {
    if (!coloured_) return std::string(text);
    return "\033[" + std::string(code) + "m" + std::string(text) + "\033[0m";
  }

  bool coloured_;
};

}  // namespace clio
