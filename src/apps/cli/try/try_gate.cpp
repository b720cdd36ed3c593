// Tested by tests/simulator/api/try_test.py.
#include "src/apps/cli/try/try_gate.hpp"

#include <cctype>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "checker/support/number_text.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/record/fields_in_gate.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio {

std::string gate_text(const TriedGate& gate, const api::Api& api) {
  using OrderedJson = nlohmann::ordered_json;
  OrderedJson subject{{"name", "store"}};
  subject.update(subject_with_fields(gate));
  if (!gate.runtime.empty()) subject["runtime"] = gate.runtime;
  if (std::int64_t count = 0; !gate.nodes.empty())
    subject["nodes"] = read_number_text(gate.nodes, count) ? OrderedJson(count) : OrderedJson(gate.nodes);
  subject["api"] = json_of(api);
  subject["keeps"] = gate.keeps;
  if (!gate.liveness.empty()) subject["settings"]["liveness"] = gate.liveness;
  subject["settings"]["warm-up"] = std::to_string(gate.warm_up.count()) + "s";
  if (gate.operations) subject["settings"]["ops"] = *gate.operations;
  const bool has_swarm = gate.faults.find("swarm") != std::string::npos;
  if (gate.operations && has_swarm) subject["settings"]["on-demand"] = "yes";  // otherwise `ops` would keep requests from following rounds
  // This omits most calibration runs. Both values are safe for any store.
  if (gate.operations && has_swarm) subject["calibration"] = "slowest=10ms,empty=no";
  OrderedJson faults{{kWithoutFaults, "none"}};
  if (gate.faults != "none") faults[kWithFaults] = gate.faults;
  const OrderedJson file{{"clio_gate", 1},
                         {"seeds", {{"count", gate.seeds}}},
                         {"stop", "first"},
                         {"faults", faults},
                         {"subjects", OrderedJson::array({subject})}};
  return file.dump(2) + "\n";
}

std::vector<std::string> move_secrets_to_environment(api::Api& api) {
  std::map<std::string, std::string> variables;
  const auto placeholder_for = [&](const std::string& stem, const std::string& secret) {
    std::string name = stem;
    for (int number = 2; variables.try_emplace(name, secret).first->second != secret; ++number) name = stem + "_" + std::to_string(number);
    return std::string(kVariablePlaceholder) + name + "}";
  };
  for (std::string& header : api.headers) {
    std::string stem = "CLIO_HEADER_";
    for (const unsigned char c : header.substr(0, header.find(':')))
      stem += std::isalnum(c) != 0 ? static_cast<char>(std::toupper(c)) : '_';
    header = header_with_secrets_replaced(header, std::bind_front(placeholder_for, stem));
  }
  for (std::string* command : {&api.write, &api.read, &api.cas}) {
    const Secrets secrets(*command);
    const bool is_plain = command->find(Secrets::kHidden) == std::string::npos;
    if (api.protocol != api::Protocol::command || !is_plain) continue;
    *command = secrets.command();
    for (const std::string& secret : secrets.replaced()) {
      const std::string unescaped = Regex(R"(\\(["\\$` ]))").replaced_in(secret, "$1");
      command->replace(command->find(Secrets::kHidden), Secrets::kHidden.size(), placeholder_for("CLIO_SECRET", unescaped));
    }
  }
  std::vector<std::string> names;
  for (const auto& [name, value] : variables) {
    setenv(name.c_str(), value.c_str(), 1);
    names.push_back(name);
  }
  return names;
}

std::string save_gate(const std::string& text, const std::string& path) {
  for (int number = 1;; ++number) {
    const std::string name = !path.empty() ? path : number == 1 ? "clio-try.json" : "clio-try-" + std::to_string(number) + ".json";
    if (std::FILE* const file = std::fopen(name.c_str(), "wx")) {
      const bool is_written = std::fputs(text.c_str(), file) >= 0;
      if (std::fclose(file) == 0 && is_written) return name;
    }
    if (errno != EEXIST) throw UsageError(name + " cannot be written: " + std::strerror(errno) + "; choose another file with --save");
    if (std::error_code unknown; std::filesystem::is_regular_file(name, unknown) && run::file_text(name) == text) return name;
    if (!path.empty()) throw UsageError(path + " already exists with different contents; delete it, or choose another file with --save");
  }
}

}  // namespace clio
