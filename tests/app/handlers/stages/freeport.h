#pragma once

#include <netinet/in.h>
#include <unistd.h>

namespace retrylab {

/// A loopback port that nothing listens on, or 0.
inline int freePort()
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto *generic = reinterpret_cast<sockaddr *>(&address);
    socklen_t size = sizeof address;
    const int probe = socket(AF_INET, SOCK_STREAM, 0);
    const bool isBound = bind(probe, generic, size) == 0 && getsockname(probe, generic, &size) == 0;
    close(probe);
    return isBound ? ntohs(address.sin_port) : 0;
}

} // namespace retrylab
