// Writes dist/library.js, which embeds the sources in library/. Browser bundles use it for `#library`, because they
// cannot read files.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const dir = join(import.meta.dirname, 'library');
const texts = readdirSync(dir).map((file) => [file, readFileSync(join(dir, file), 'utf8')]);
writeFileSync(
  join(import.meta.dirname, 'dist/library.js'),
  `const texts = new Map(${JSON.stringify(texts)});\nexport const libraryText = async (file) => texts.get(file);\n`,
);
