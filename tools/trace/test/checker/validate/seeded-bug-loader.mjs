// Preloaded with `node --import`. Applies the patches in SYNOD_PATCHES to compiled modules as they are loaded.
import { registerHooks } from 'node:module';

registerHooks({ load });

function load(url, context, nextLoad) {
  const loaded = nextLoad(url, context);
  for (const { file, find, replace } of JSON.parse(process.env.SYNOD_PATCHES)) {
    if (!url.endsWith(file)) continue;
    const parts = String(loaded.source).split(find);
    if (parts.length !== 2) throw new Error(`${file} has changed: "${find}" must occur exactly once`);
    loaded.source = parts.join(replace);
  }
  return loaded;
}
