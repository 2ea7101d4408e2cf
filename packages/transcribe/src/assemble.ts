// Puts a file together: the imports that its code needs, its types, its functions and its specification.
import { list } from './code.js';
import { layOut, withoutMarks } from './layout.js';
import { importedTypes, imports, orderedOperators, quoted } from './names.js';
import type { Writer } from './writer.js';

export interface Parts {
  /** The imports of the abstract specifications. */
  readonly imports: readonly string[];
  readonly types: readonly string[];
  /** The shapes of the constants. Their names are also those of types. */
  readonly shapes: readonly string[];
  readonly mappings: readonly string[];
  readonly specification: string;
}

/** The names in some code, apart from its strings, its keys and the fields that it reads. */
function namesIn(code: readonly string[]): Set<string> {
  const text = withoutMarks(code.join('\n')).replaceAll(/'(?:[^'\\]|\\.)*'/g, '');
  return new Set(text.match(/(?<![\p{L}\w]|[^.]\.)\w+(?![\p{L}\w:])/gu));
}

export function assemble(writer: Writer, parts: Parts): string {
  const { name, texts } = writer.module;
  const used = namesIn([
    ...parts.types,
    ...writer.functions.map(({ text }) => text),
    ...parts.mappings,
    parts.specification,
  ]);
  if (!namesIn(parts.shapes).has('boolean')) used.delete('boolean');
  const ordered = orderedOperators.filter((operator) => used.has(operator));
  if (ordered.length > 0) used.add('tlcOrder');
  const importLines = Object.entries(imports).flatMap(([from, all]) => {
    const names = all
      .filter((imported) => used.has(imported))
      .map((imported) => (importedTypes.includes(imported) ? `type ${imported}` : imported));
    const braces = names.join().length > 50 ? `{\n${list(names)},\n}` : `{ ${names.join(', ')} }`;
    return names.length === 0 ? [] : `import ${braces} from '${from}';`;
  });
  const order = [
    '/** TLC orders strings and model values as it first meets them, in the cfg file and then in the modules. */',
    layOut(
      `const { ${ordered.join(', ')} } = tlcOrder([${list(texts.filter((text) => writer.strings.has(text)).map(quoted))}]);`,
    ),
  ];
  const header = [
    `// ${name}.tla, as \`synod transcribe\` wrote it. You may edit it: \`synod conform\` tells whether it still means the same.`,
    '// biome-ignore-all format: the TLA+ text is aligned next to the code',
  ];
  const sections = [
    header.join('\n'),
    layOut([...importLines, ...parts.imports].join('\n')),
    ...parts.types.filter((text) => text !== '').map((text) => layOut(text)),
    ...(ordered.length > 0 ? [order.join('\n')] : []),
    ...writer.laidOut(),
    ...[...parts.mappings, parts.specification].map((text) => layOut(text)),
  ];
  return `${sections.join('\n\n')}\n`;
}
