#pragma once

#include <span>
#include <string>
#include <string_view>

namespace clio {

/// What Clio makes from histories and can make again: a newer file may replace an older one of its kind, and nothing else.
enum class Derived { page, graph, junit, certificate, svg, tikz, charts, drawing, trace, verdicts };

/// A kind as messages name it, and how such files are usually called.
struct DerivedNames {
  std::string_view title;                        ///< "an HTML page"
  std::string_view example;                      ///< "report.html"
  std::span<const std::string_view> extensions;  ///< ".html"
};
[[nodiscard]] const DerivedNames& names_of(Derived kind);

/// The first kilobytes of a file; nothing of a pipe, a folder or an empty file.
[[nodiscard]] std::string beginning_of(const std::string& path);
/// Whether the file at `path`, which begins so, is of this kind. By its content alone; a drawing in lecture notation also by its name,
/// since a history may look the same.
[[nodiscard]] bool is_derived(Derived kind, std::string_view path, std::string_view beginning);
/// For messages: "an HTML page", "a history (native)", "text", "binary data". Precondition: the file is not empty.
[[nodiscard]] std::string what_it_holds(std::string_view path, std::string_view beginning);
/// Whether Clio takes it for a history, whatever is wrong with it.
[[nodiscard]] bool holds_history(std::string_view path, std::string_view beginning);

}  // namespace clio
