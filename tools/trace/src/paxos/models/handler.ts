import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { constantTexts, isTranscribed, type Project } from '@synod/models/internal';
import { thousands } from '@synod/tla/internal';
import { colours } from '../../terminal/display.js';
import { printResult } from '../../terminal/json-result.js';
import { plainTable } from '../../terminal/table.js';

/** Runs `synod models`, which lists the bundled models and their expected state counts. */
export async function modelsCommand(
  project: Project,
  options: { readonly json?: boolean; readonly color: boolean },
): Promise<number> {
  const rows = await Promise.all(
    project.models.map(async (entry) => {
      const exported = existsSync(join(project.traces, entry.name, 'manifest.json'));
      const constants = await constantTexts(project, entry);
      return { ...entry, transcribed: isTranscribed(entry), exported, constants };
    }),
  );
  const headers = ['model', 'module', 'states', 'generated', 'depth', 'export', 'constants'];
  const cells = rows.map((row) => [
    row.name,
    row.module,
    thousands(row.distinct),
    thousands(row.generated),
    `${row.depth}`,
    // `explored` marks a model that is too large for a TLC export.
    row.explored ? 'none' : row.exported ? 'bundled' : 'on demand',
    Object.entries(row.constants)
      .map(([name, value]) => `${name} = ${value}`)
      .join('; '),
  ]);
  return printResult(options.json, 0, { models: rows }, plainTable(headers, cells, colours(options.color)));
}
