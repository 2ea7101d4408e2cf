import { relative, sep } from 'node:path';
import type { CompareOptions } from '../conform/compare.js';

/** A transcription: the name of its file in the directory `out`, and of its export. */
interface Transcribed {
  readonly out: string;
  readonly name: string;
  readonly exportName: string;
  readonly module: string;
  readonly cfg: string;
}

/** In parts, because the bundler rewrites this expression even in a string. */
const ownUrl = ['import', 'meta', 'url'].join('.');

const quote = (text: string): string => `'${text.replaceAll("'", "\\'")}'`;

/** The vitest test that repeats the command's check. Its paths are relative to itself, so it runs in any directory. */
export function testText(
  { out, name, exportName, module, cfg }: Transcribed,
  { library, allow, deny }: CompareOptions,
): string {
  const url = (path: string): string =>
    `new URL(${quote(relative(out, path).split(sep).map(encodeURIComponent).join('/') || '.')}, ${ownUrl})`;
  const lists = { libraries: library?.map(url), allow: allow?.map(quote), deny: deny?.map(quote) };
  const options = Object.entries(lists).flatMap(([key, list]) =>
    list === undefined ? [] : [`    ${key}: [${list.join(', ')}],\n`],
  );
  const local = ['expect', 'it', 'URL'].includes(exportName) ? 'transcription' : exportName;
  return `import 'synod/conformance/vitest';
import { expect, it } from 'vitest';
import { ${exportName}${local === exportName ? '' : ` as ${local}`} } from './${name}';

it('${name} has the states and steps of its TLA+ module', { timeout: 600_000 }, async () => {
  await expect(${local}).toTranscribe(${url(module)}, {
    cfg: ${url(cfg)},
    source: new URL('${name}', ${ownUrl}).href,
${options.join('')}  });
});
`;
}
