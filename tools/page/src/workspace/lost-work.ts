// Decides whether going from one place to another drops something that the user has made.
import type { OpenedFile } from '../types.js';
import { changedFiles, type Library, originalOf, type Workspace } from './workspace.js';

/** The steps that the user has taken. Their numbers change with the specification, and so does that of the first state. */
function ownSteps({ path, from }: Workspace): readonly string[] {
  const labels = path.map((label) => label.replace(/~-?\d+$/, ''));
  return from === undefined ? labels.slice(1) : [String(from), ...labels];
}

export function dropsSteps(before: Workspace, after: Workspace): boolean {
  const kept = before.source.root === after.source.root ? ownSteps(after) : [];
  return ownSteps(before).some((label, index) => label !== kept[index]);
}

/** The names of the opened or edited files whose text is gone. */
export function droppedFiles(before: Workspace, after: Workspace, library: Library): readonly string[] {
  const filesOf = ({ source, entry, traces }: Workspace): readonly OpenedFile[] => {
    const original = originalOf(library, source.root, entry);
    return [...changedFiles(source, original.source), ...(traces === original.traces ? [] : traces)];
  };
  const kept = new Set(filesOf(after).map(({ text }) => text));
  return filesOf(before).flatMap(({ name, text }) => (text === '' || kept.has(text) ? [] : name));
}
