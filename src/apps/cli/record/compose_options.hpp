#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "src/testing/record/fields.hpp"

namespace clio {

/// The options of `clio try` and `clio record` for Compose files and images.
class ComposeOptions {
 public:
  void add(CLI::App& command, FieldValues& values);
  /// If the user has asked for the translation, prints it and returns true. Throws UsageError.
  [[nodiscard]] bool prints_translation(const ServersToRun& servers, std::ostream& out) const;

 private:
  bool prints_ = false;
};

/// Lists the roles of the Compose files with their nodes, and where the client sends requests. Throws UsageError.
[[nodiscard]] std::string grouping_text(const ServersToRun& servers, const std::string& given_addresses);

}  // namespace clio
