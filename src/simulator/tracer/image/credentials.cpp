// Entrypoints change their user with gosu, su-exec or setpriv, and servers refuse to run as root. These calls only keep the books: no file
// access depends on them. The rules are those of setresuid(2) and capabilities(7).
//
// Tested by tests/simulator/images/root_test.py.
#include "src/simulator/tracer/image/credentials.hpp"

#include <linux/capability.h>
#include <linux/securebits.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <cerrno>
#include <climits>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

using Ids = Credentials::Ids;

constexpr std::uint32_t kUnchangedId = ~0U;
constexpr std::uint64_t kLastCapability = 40;  // in Linux 6.1, which programs see

Credentials& credentials_of(const Call& call) { return call.process().credentials.value(); }

std::uint32_t id_argument(const Call& call, std::size_t index) { return static_cast<std::uint32_t>(call.argument(index)); }

Outcome set_ids(const Call& call, Ids& ids, Ids wanted) {
  const auto is_allowed = [&](std::uint32_t id) {
    return id == kUnchangedId || id == ids.real || id == ids.effective || id == ids.saved || credentials_of(call).is_privileged();
  };
  if (!is_allowed(wanted.real) || !is_allowed(wanted.effective) || !is_allowed(wanted.saved)) return fail(EPERM);
  if (wanted.real != kUnchangedId) ids.real = wanted.real;
  if (wanted.effective != kUnchangedId) ids.effective = wanted.effective;
  if (wanted.saved != kUnchangedId) ids.saved = wanted.saved;
  return answer(0);
}

Outcome set_id(const Call& call, Ids& ids) {
  const std::uint32_t id = id_argument(call, 0);
  return set_ids(call, ids, credentials_of(call).is_privileged() ? Ids{id, id, id} : Ids{kUnchangedId, id, kUnchangedId});
}

Outcome set_real_and_effective_id(const Call& call, Ids& ids) {
  Ids wanted{id_argument(call, 0), id_argument(call, 1), kUnchangedId};
  const std::uint32_t effective = wanted.effective == kUnchangedId ? ids.effective : wanted.effective;
  if (wanted.real != kUnchangedId || (wanted.effective != kUnchangedId && effective != ids.real)) wanted.saved = effective;
  return set_ids(call, ids, wanted);
}

Outcome tell_ids(const Call& call, const Ids& ids) {
  call.put(call.argument(0), ids.real);
  call.put(call.argument(1), ids.effective);
  call.put(call.argument(2), ids.saved);
  return answer(0);
}

Outcome tell_groups(Call& call) {
  const std::vector<gid_t>& groups = credentials_of(call).groups;
  const auto count = static_cast<int>(groups.size());
  if (call.integer(0) == 0) return answer(count);
  if (call.integer(0) < count) return fail(EINVAL);
  call.put_bytes(call.argument(1), {reinterpret_cast<const char*>(groups.data()), groups.size() * sizeof(gid_t)});
  return answer(count);
}

Outcome set_groups(Call& call) {
  if (!credentials_of(call).is_privileged()) return fail(EPERM);
  if (call.integer(0) < 0 || call.integer(0) > NGROUPS_MAX) return fail(EINVAL);
  std::vector<gid_t> groups(static_cast<std::size_t>(call.integer(0)));
  call.copy(call.argument(1), groups.data(), groups.size() * sizeof(gid_t));
  credentials_of(call).groups = std::move(groups);
  return answer(0);
}

struct IdCalls {
  Ids Credentials::* ids;
  long get, get_effective, get_all, set, set_two, set_all, set_for_files;
};

void add_id_calls(CallTable& table, const IdCalls& calls) {
  const auto add = [&](long number, auto handler) {
    table.handle_in_images(number, [handler, ids = calls.ids](Call& call) { return handler(call, credentials_of(call).*ids); });
  };
  const auto tell_effective = [](const Call&, const Ids& ids) { return answer(ids.effective); };
  add(calls.get, [](const Call&, const Ids& ids) { return answer(ids.real); });
  add(calls.get_effective, tell_effective);
  add(calls.get_all, tell_ids);
  add(calls.set, set_id);
  add(calls.set_two, set_real_and_effective_id);
  add(calls.set_all,
      [](const Call& call, Ids& ids) { return set_ids(call, ids, {id_argument(call, 0), id_argument(call, 1), id_argument(call, 2)}); });
  add(calls.set_for_files, tell_effective);
}

}  // namespace

void add_credential_calls(CallTable& table) {
  add_id_calls(table, {&Credentials::user, SYS_getuid, SYS_geteuid, SYS_getresuid, SYS_setuid, SYS_setreuid, SYS_setresuid, SYS_setfsuid});
  add_id_calls(table, {&Credentials::group, SYS_getgid, SYS_getegid, SYS_getresgid, SYS_setgid, SYS_setregid, SYS_setresgid, SYS_setfsgid});
  table.handle_in_images(SYS_getgroups, tell_groups);
  table.handle_in_images(SYS_setgroups, set_groups);
}

Outcome emulate_capabilities(Call& call) {
  const auto version = call.get<std::uint32_t>(call.argument(0));
  const bool is_known = version == _LINUX_CAPABILITY_VERSION_2 || version == _LINUX_CAPABILITY_VERSION_3;
  if (!is_known) {  // libraries ask for the version in this way
    call.put(call.argument(0), std::uint32_t{_LINUX_CAPABILITY_VERSION_3});
    return call.argument(1) == 0 ? answer(0) : fail(EINVAL);
  }
  if (call.number() == SYS_capset) return answer(0);
  const auto held = static_cast<std::uint32_t>(credentials_of(call).capabilities());
  call.put(call.argument(1), std::array<__user_cap_data_struct, 2>{{{.effective = held, .permitted = held, .inheritable = 0}, {}}});
  return answer(0);
}

std::optional<Outcome> control_capabilities(Call& call) {
  Credentials& credentials = credentials_of(call);
  const std::uint64_t value = call.argument(1);
  switch (call.integer(0)) {
    case PR_CAPBSET_READ: return value > kLastCapability ? fail(EINVAL) : answer((credentials.bounding_set >> value & 1) != 0 ? 1 : 0);
    case PR_CAPBSET_DROP:
      if (value > kLastCapability) return fail(EINVAL);
      credentials.bounding_set &= ~(std::uint64_t{1} << value);
      return answer(0);
    case PR_GET_KEEPCAPS: return answer(credentials.keeps_capabilities ? 1 : 0);
    case PR_SET_KEEPCAPS: credentials.keeps_capabilities = value != 0 && credentials.is_privileged(); return answer(0);
    case PR_GET_SECUREBITS: return answer(credentials.keeps_capabilities ? SECBIT_KEEP_CAPS : 0);
    case PR_SET_SECUREBITS:
    case PR_CAP_AMBIENT: return answer(0);
    default: return std::nullopt;
  }
}

}  // namespace clio::tracer
