import { existsSync, promises } from 'node:fs';

/**
 * The text of a file in `library/`, or undefined if there is none. For browsers, `embed-library.mjs` generates a
 * replacement for this module, which is imported as `#library`.
 */
export async function libraryText(file: string): Promise<string | undefined> {
  // The path is the same from `src/resolve` and from `dist/resolve`.
  const url = new URL(`../../library/${file}`, import.meta.url);
  return existsSync(url) ? promises.readFile(url, 'utf8') : undefined;
}
