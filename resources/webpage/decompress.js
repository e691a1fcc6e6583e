'use strict';
// Starts a large page, whose data is compressed. If the browser cannot decompress it, the text version stays.

(async () => {
    /// The element has a string in Base64. app/export/runfile/runfile.h describes its parts.
    async function decompress(element) {
        const bytes = Uint8Array.from(atob(JSON.parse(element.textContent)), character => character.charCodeAt(0));
        const view = new DataView(bytes.buffer), parts = [];
        for (let at = 0; at < bytes.length; at += 4 + view.getUint32(at)) {
            const compressed = new Blob([bytes.subarray(at + 8, at + 4 + view.getUint32(at))]);
            parts.push(await new Response(compressed.stream().pipeThrough(new DecompressionStream('deflate'))).arrayBuffer());
        }
        element.decompressed = await new Blob(parts).text(); // A property, so that a copy saved by the browser stays small.
    }

    await Promise.all([...document.querySelectorAll('script[type="application/json"]')].map(decompress));
    const player = document.createElement('script');
    player.textContent = document.getElementById('player').textContent;
    document.body.append(player);
    player.remove();
})();
