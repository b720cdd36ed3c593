// Tested by tests/simulator/api/try_test.py.
#include "src/apps/cli/try/try_gate.hpp"

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "base/text/percent.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/api/request.hpp"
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
  const bool has_swarm = gate.faults.contains("swarm");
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

std::vector<std::string> move_secrets_to_environment(TriedGate& gate, api::Api& api, const Secrets& secrets) {
  std::map<std::string, std::string> variables;
  const auto given = variables_in(gate_text(gate, api));
  const auto variable_for = [&](const std::string& stem, const std::string& secret) {
    const auto has_secret = [&](const auto& variable) { return variable.second == secret; };
    if (const auto same = std::ranges::find_if(variables, has_secret); same != variables.end()) return same->first;
    std::string name = stem;
    for (int number = 2; given.contains(name) || !variables.try_emplace(name, secret).second; ++number)
      name = stem + "_" + std::to_string(number);
    return name;
  };
  // A secret that no context escapes gets the usual placeholder. Any other must come back exactly as it was typed.
  const auto placeholder_for = [&](const std::string& secret) {
    return std::string(kVariablePlaceholder) + variable_for("CLIO_SECRET", secret) +
           std::string(percent_encoded(secret) == secret ? "}" : kRawVariableEnd);
  };
  for (std::string& header : api.headers) {
    std::string stem = "CLIO_HEADER_";
    for (const unsigned char c : header.substr(0, header.find(':')))
      stem += std::isalnum(c) != 0 ? static_cast<char>(std::toupper(c)) : '_';
    const auto in_header = [&](const std::string& secret) { return std::string(kVariablePlaceholder) + variable_for(stem, secret) + "}"; };
    header = secrets.hidden_in_pattern(header_with_secrets_replaced(header, in_header), placeholder_for);
  }
  for (std::string* command : {&gate.servers.server, &gate.servers.first_server, &api.write, &api.read, &api.cas})
    *command = secrets.hidden_in_command(*command, placeholder_for);
  gate.servers.leader = secrets.hidden_in_pattern(gate.servers.leader, placeholder_for);
  for (const auto& [name, value] : variables) setenv(name.c_str(), value.c_str(), 1);

  // In a rule, *** stands for each secret of the requests, however the response encodes it.
  const Secrets of_requests = api::secrets_of_requests(api);
  for (auto& [meaning, rules] : api.rules) {
    for (std::string& rule : rules) rule = secrets.hidden_in_pattern(of_requests.hidden_in(rule), placeholder_for);
  }
  for (const auto& [name, value] : variables) setenv(name.c_str(), value.c_str(), 1);
  std::vector<std::string> places;
  const nlohmann::ordered_json texts = nlohmann::ordered_json::parse(gate_text(gate, api))["subjects"][0].flatten();
  for (const nlohmann::ordered_json& text : texts) {
    const auto is_new = [&](const auto& variable) { return variables.contains(variable.first); };
    if (text.is_string() && std::ranges::any_of(variables_in(text.get<std::string>()), is_new)) places.push_back(text.get<std::string>());
  }
  return places;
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
