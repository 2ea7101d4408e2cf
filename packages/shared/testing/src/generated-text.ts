import { readFileSync } from 'node:fs';

const generatedPart = /(?<=^<!-- Generated\. .*-->\n)[\s\S]*?(?=^<!-- End of generated text\. -->)/m;

/** Returns a page of the manual with `text` between its two markers, for `toMatchFileSnapshot`. */
export function withGeneratedText(file: string, text: string): string {
  const page = readFileSync(file, 'utf8');
  if (!generatedPart.test(page)) throw new Error(`${file} has no markers for generated text`);
  return page.replace(generatedPart, () => `\n${text}\n\n`);
}

const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;

export function markdownTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [tableRow(header), `|${'---|'.repeat(header.length)}`, ...rows.map(tableRow)].join('\n');
}
