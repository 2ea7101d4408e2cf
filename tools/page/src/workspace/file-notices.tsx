import type { JSX } from 'preact';
import { placeOfFiles } from './link.js';
import { changedFiles, type Library, originalOf, type Workspace } from './workspace.js';

const lossTexts = {
  link: undefined,
  tab: 'These files are too large for a link. They stay in this tab, but its address will not show them anywhere else.',
  memory: 'These files are too large for a link, and the browser cannot store them. A reload will lose them.',
};

/** Names the files that are not the bundled or the checked ones, and says if the address does not carry them. */
export function FileNotices({ library, workspace }: { library: Library; workspace: Workspace }): JSX.Element {
  const { source, entry } = workspace;
  const original = originalOf(library, source.root, entry).source;
  const edited = changedFiles(source, original).filter(({ name }) =>
    name.endsWith('.cfg') ? original.cfg !== '' : Object.hasOwn(original.files, name),
  );
  const isStale = library.entries[entry ?? -1]?.result !== undefined;
  const edits = `Edited: ${edited.map(({ name }) => name).join(', ')}.${isStale ? ' The verdict on the trace is that for the unedited files.' : ''}`;
  const texts = [edited.length > 0 ? edits : [], lossTexts[placeOfFiles(workspace, library)] ?? []].flat();
  return <>{texts.length > 0 && <p class="file-notice small">{texts.join(' ')}</p>}</>;
}
