// Generates the parts of docs/reference whose facts are in the sources. Update them with vitest -u.
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { markdownTable, withGeneratedText } from '@synod/testing';
import ts from 'typescript6';
import { expect, it } from 'vitest';
import { thisClone as root } from '../compatibility/clone.js';
import { publishedPackages } from '../packages.mjs';
import { code, commentText, nameOf, nodesOf, read, sourceFiles } from '../site/declarations.js';
import { readErrorCodes } from './error-codes.js';

const packages = publishedPackages(root).map(({ dir }) => dir);
const isCluster = (dir: string): boolean => dir.startsWith('packages/cluster/');
const clusterFiles = packages.filter(isCluster).flatMap(sourceFiles);

async function expectGenerated(page: string, blocks: readonly string[]): Promise<void> {
  const file = join(root, page);
  await expect(withGeneratedText(file, blocks.join('\n\n'))).toMatchFileSnapshot(file);
}

/** The fields of an interface, followed by those that it inherits. */
function fieldsOf(name: string): readonly ts.PropertySignature[] {
  const declaration = nodesOf(clusterFiles, `interface ${name} `)
    .filter(ts.isInterfaceDeclaration)
    .find((node) => nameOf(node) === name);
  if (declaration === undefined) throw new Error(`found no interface ${name}`);
  const bases = declaration.heritageClauses?.[0]?.types ?? [];
  return [
    ...declaration.members.filter(ts.isPropertySignature),
    ...bases.flatMap((base) => fieldsOf(base.getText())),
  ];
}

it('the reference describes every field of synod.json', async () => {
  const rows = fieldsOf('ServerConfiguration').map((field) => {
    const type = /^(?:string|number|boolean)/.exec(field.type?.getText() ?? '')?.[0] ?? 'object';
    const description = commentText(ts.getJSDocCommentsAndTags(field)[0]);
    expect(description, nameOf(field)).not.toBe('');
    return [code(nameOf(field)), field.questionToken ? type : `${type}, required`, description];
  });
  await expectGenerated('docs/reference/configuration.md', [
    markdownTable(['Field', 'Type', 'Description'], rows),
  ]);
});

/** Evaluates a numeric constant or property in its source, because most limits are not exported. */
function constantValue(pathSuffix: string, name: string): number {
  const definition = new RegExp(String.raw`\b${name}(?: =|:) (\d[\w .*]*)[,;}]`, 'g');
  const expressions = clusterFiles
    .filter((file) => file.endsWith(`/${pathSuffix}`))
    .flatMap((file) => Array.from(read(file).matchAll(definition), ([, expression]) => expression));
  expect(expressions, `the definitions of ${name} in ${pathSuffix}`).toHaveLength(1);
  return runInNewContext(expressions.join(), { mebibyte: 1024 ** 2 });
}

it('the reference has the limits that the sources define', async () => {
  const page = 'docs/reference/limits.md';
  const units: Readonly<Record<string, number>> = { KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3, million: 1e6 };
  const figure = /\d[\d,.]*(?=(?: (\w+))?<!-- (\S+\.ts) (\w+) -->)/g;
  const text = read(page);
  expect(text.match(figure)).toHaveLength(text.split(/<!-- \S+\.ts /).length - 1);
  const updated = text.replaceAll(figure, (_, unit: string | undefined, file: string, name: string) => {
    const divisor = unit === 's' && name.endsWith('Ms') ? 1000 : (units[unit ?? ''] ?? 1);
    return (constantValue(file, name) / divisor).toLocaleString('en');
  });
  await expect(updated).toMatchFileSnapshot(join(root, page));
});

it('the reference lists the error codes', async () => {
  const titles: Readonly<Record<string, string>> = {
    'property code': 'In results and responses',
  };
  const lists = (dirs: readonly string[]): readonly string[] =>
    Object.entries(readErrorCodes(root, dirs)).map(
      // One code on each line keeps the diffs small.
      ([group, codes]) => `**${titles[group] ?? code(group)}:**\n${codes.map(code).join(',\n')}.`,
    );
  await expectGenerated('docs/reference/error-codes.md', [
    '### The store, the log and the simulator',
    ...lists(packages.filter(isCluster)),
    '### The checker and the commands',
    ...lists(packages.filter((dir) => !isCluster(dir))),
  ]);
});
