// clio_disk_calls SEQUENCE: makes the calls in the working folder. Those with a ~ stand for what a kernel does by itself, and are left out.
#include "tests/simulator/tracer/disk_calls/calls.hpp"

int main(int count, char** arguments) {
  if (count != 2) return 2;
  clio::test::DiskCalls disk(".");
  for (const std::string& call : clio::test::calls_in(arguments[1])) {
    if (call.starts_with('~')) continue;
    disk.let_time_pass();
    disk.make(call);
  }
  disk.let_time_pass();
  disk.flush_device();
}
