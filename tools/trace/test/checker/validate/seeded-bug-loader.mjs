// Preloaded with `node --import`. Applies the patch in SYNOD_PATCH to a compiled module as it is loaded.
import { register } from 'node:module';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) register(import.meta.url);

export async function load(url, context, nextLoad) {
  const { file, find, replace } = JSON.parse(process.env.SYNOD_PATCH);
  const loaded = await nextLoad(url, context);
  if (!url.endsWith(file)) return loaded;
  const parts = String(loaded.source).split(find);
  if (parts.length !== 2) throw new Error(`${file} has changed: "${find}" must occur exactly once`);
  return { ...loaded, source: parts.join(replace) };
}
