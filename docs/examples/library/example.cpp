#include <clio/adapters/format.hpp>
#include <clio/checker/check.hpp>
#include <clio/recorder.hpp>
#include <cstdio>
#include <iostream>

int main() {
  std::remove("history.rec");  // a recording is never overwritten
  clio::Recorder recorder("history.rec");
  auto write = recorder.invoke("client 1", "write", "x", 5);  // before the request is sent
  recorder.ok(write);                                         // after the response has arrived
  auto read = recorder.invoke("client 2", "read", "x");
  recorder.ok(read, nullptr);                                 // the store responded that x has no value

  const auto loaded = clio::load("history.rec");
  if (!loaded) {
    std::cerr << "line " << loaded.error().front().line << ": " << loaded.error().front().message << '\n';
    return 2;
  }
  const clio::Verdict verdict = clio::check(loaded->history, clio::kLinearizable);
  std::cout << "linearizable: " << clio::name_of(verdict.answer) << '\n';
  if (verdict.counterexample) std::cout << verdict.counterexample->explanation << '\n';
}
