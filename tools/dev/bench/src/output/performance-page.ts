import { readFile, writeFile } from 'node:fs/promises';
import { InputError } from '@synod/tla';

/** The comments that delimit a generated table in a page. */
export interface Markers {
  readonly begin: string;
  readonly end: string;
}

/** Each group of the checker's benchmarks has a table of its own, so that it can be measured alone. */
export function groupMarkers(group: string): Markers {
  return { begin: `<!-- begin: npm run bench ${group} -->`, end: `<!-- end: npm run bench ${group} -->` };
}

export const corpusMarkers: Markers = {
  begin: '<!-- begin: npm run bench corpus -->',
  end: '<!-- end: npm run bench corpus -->',
};

export const logMarkers: Markers = {
  begin: '<!-- begin: npm run bench log -->',
  end: '<!-- end: npm run bench log -->',
};

export const servicesMarkers: Markers = {
  begin: '<!-- begin: npm run bench services -->',
  end: '<!-- end: npm run bench services -->',
};

export const mutantMarkers: Markers = { begin: '<!-- mutants -->', end: '<!-- /mutants -->' };

export const libraryMarkers: Markers = { begin: '<!-- libraries -->', end: '<!-- /libraries -->' };

/**
 * Replaces the table between the markers in a page.
 *
 * @throws InputError if the page lacks the markers
 */
export async function replaceTable(file: string, table: string, { begin, end }: Markers): Promise<void> {
  const text = await readFile(file, 'utf8');
  const [from, to] = [text.indexOf(begin), text.indexOf(end)];
  if (from < 0 || to < from) {
    throw new InputError('page', `the table markers are missing: add the lines "${begin}" and "${end}"`, {
      file,
    });
  }
  await writeFile(file, `${text.slice(0, from)}${begin}\n\n${table}\n\n${text.slice(to)}`);
}
