// Installs a bundle with Anthropic's own library, as Claude Desktop does: unpacks it, validates it and fills in the user's settings.
// Arguments: the bundle, a folder to unpack it into, and the settings as JSON. The last line printed is the manifest and what
// starts the server, which is missing if a required setting is. Run it in the folder where the packages are installed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getMcpConfigForManifest, unpackExtension, validateManifest } from '@anthropic-ai/mcpb';

const [mcpbPath, extensionPath, settings] = process.argv.slice(-3);
if (!(await unpackExtension({ mcpbPath, outputDir: extensionPath, silent: true }))) throw new Error('It is no bundle.');
if (!validateManifest(extensionPath)) throw new Error('Its manifest is not valid.');

const manifest = JSON.parse(readFileSync(join(extensionPath, 'manifest.json'), 'utf8'));
const userConfig = JSON.parse(settings);
const server = await getMcpConfigForManifest({ manifest, extensionPath, systemDirs: {}, userConfig, pathSeparator: '/' });
console.log(JSON.stringify({ manifest, server }));
