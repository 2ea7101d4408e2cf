// Reads declarations and their doc comments from the sources, for the generated parts of the reference.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript6';

const root = resolve(import.meta.dirname, '../../../..');

export const read = (file: string): string => readFileSync(join(root, file), 'utf8');
export const code = (text: string): string => `\`${text}\``;
export const nameOf = (node: ts.Node): string => (node as ts.NamedDeclaration).name?.getText() ?? '';

export function sourceFiles(dir: string): readonly string[] {
  return readdirSync(join(root, dir, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.ts$/.test(name))
    .map((name) => `${dir}/src/${name.replaceAll('\\', '/')}`);
}

/** All syntax nodes of the files that contain `text`. */
export function nodesOf(files: readonly string[], text: string): readonly ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(visit);
  };
  for (const file of files) {
    const source = read(file);
    if (source.includes(text)) visit(ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true));
  }
  return nodes;
}

export function commentText(doc: ts.JSDoc | ts.JSDocTag | undefined): string {
  return (ts.getTextOfJSDocComment(doc?.comment) ?? '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll('@synod/', 'synod/');
}
