// Annotations for GitHub Actions.
import { existsSync, realpathSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { Place } from '@synod/tla';
import { standardInput } from '@synod/tla/node/internal';
import { toPosixPath } from '../init/repository.js';

/** Returns the repository root that GitHub reports, since a step may run in a subdirectory. */
export function workspace(path: string | undefined = process.env['GITHUB_WORKSPACE']): string {
  return path && existsSync(path) ? realpathSync(path) : process.cwd();
}

/** Formats `::error file=trace.ndjson,line=7,title=…::message`. */
export function workflowCommand(
  level: 'error' | 'warning',
  { file, line }: Place,
  title: string,
  message: string,
  root: string,
): string {
  // Neither standard input nor the root can be annotated.
  const isFile = file !== undefined && file !== '-' && file !== standardInput && resolve(file) !== root;
  const properties = [
    ...(isFile ? [`file=${escapeProperty(relativeToRoot(file, root))}`] : []),
    ...(isFile && line !== undefined ? [`line=${line}`] : []),
    `title=${escapeProperty(title)}`,
  ];
  return `::${level} ${properties.join(',')}::${escapeData(message)}`;
}

function relativeToRoot(file: string, root: string): string {
  const path = toPosixPath(relative(root, resolve(file)));
  return path.startsWith('../') ? file : path;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
