#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "adapters/formats/csv/csv.hpp"

namespace clio::test {

using TypedMapping = std::map<std::string, std::string>;

/// Reads a value of --columns as the command line does.
inline TypedMapping typed_mapping(const std::string& text) {
  if (text.starts_with('{')) return columns_of_json(text).value();
  TypedMapping mapping;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find(',', begin), text.size()), sign = text.find('=', begin);
    std::string& words = mapping[text.substr(begin, sign - begin)];
    words += (words.empty() ? "" : "\n") + text.substr(sign + 1, end - sign - 1);
    begin = end + 1;
  }
  return mapping;
}

/// Returns the --columns mapping of each command that `message` suggests, with the shell quoting removed.
inline std::vector<TypedMapping> suggested_mappings(const std::string& message) {
  const std::string begin = "clio check --columns ";
  std::vector<TypedMapping> mappings;
  for (std::size_t at = message.find(begin); at != std::string::npos; at = message.find(begin, at)) {
    std::string word;
    bool quoted = false;
    for (at += begin.size(); at < message.size() && (quoted || message[at] != ' '); ++at) {
      if (message[at] == '\'') {
        quoted = !quoted;
      } else {
        word += !quoted && message[at] == '\\' ? message[++at] : message[at];
      }
    }
    mappings.push_back(typed_mapping(word));
  }
  return mappings;
}

}  // namespace clio::test
