#pragma once

#include <cstddef>
#include <linux/audit.h>
#include <linux/seccomp.h>

// What a seccomp filter loads from struct seccomp_data.
namespace retrylab {

#if defined(__x86_64__)
constexpr unsigned kArchitecture = AUDIT_ARCH_X86_64;
#elif defined(__aarch64__)
constexpr unsigned kArchitecture = AUDIT_ARCH_AARCH64;
#else
#error "Name the architecture, as linux/audit.h does."
#endif

constexpr unsigned argumentAt(int index)
{
    return unsigned(offsetof(seccomp_data, args) + sizeof(__u64) * std::size_t(index)); // The low 32 bits (little-endian).
}

} // namespace retrylab
