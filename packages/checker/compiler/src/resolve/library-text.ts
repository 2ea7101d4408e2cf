import { existsSync, promises } from 'node:fs';

/** The text of a file of `library/`; undefined if there is none. For a browser, `embed-library.mjs` writes another `#library`. */
export async function libraryText(file: string): Promise<string | undefined> {
  // As seen from `src/resolve` and from `dist/resolve` alike.
  const url = new URL(`../../library/${file}`, import.meta.url);
  return existsSync(url) ? promises.readFile(url, 'utf8') : undefined;
}
