// Root certificates for the relay's TLS connections. It reads those of the system, which images such
// as node:26-slim leave out, because Node.js has its own.
import { existsSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { rootCertificates } from 'node:tls'

/** Where Linux distributions keep them. */
const FOLDERS = ['/etc/ssl/certs', '/etc/pki/tls/certs']
const BUNDLES = ['/etc/ssl/cert.pem', '/etc/ssl/ca-bundle.pem']

/** @param {string} folder */
const hasFiles = (folder) => {
  try {
    return readdirSync(folder).length > 0
  } catch {
    return false
  }
}

const hasSystemRoots = () => {
  const { SSL_CERT_FILE, SSL_CERT_DIR } = process.env
  if (SSL_CERT_FILE) return true
  if (SSL_CERT_DIR) return SSL_CERT_DIR.split(path.delimiter).some(hasFiles)
  return process.platform !== 'linux' || FOLDERS.some(hasFiles) || BUNDLES.some(existsSync)
}

/**
 * If the system has no roots, writes those of Node.js to the data folder. Returns the relay's
 * environment variables for them.
 * @param {string} data
 */
export const lendRoots = (data) => {
  if (hasSystemRoots()) return {}
  const { NODE_EXTRA_CA_CERTS: extra = '' } = process.env
  const roots = [...rootCertificates, existsSync(extra) ? readFileSync(extra, 'utf8') : '']
  const file = path.join(data, 'roots.pem')
  // Another server's relay may be reading the file.
  writeFileSync(`${file}.${process.pid}`, roots.join('\n'))
  renameSync(`${file}.${process.pid}`, file)
  return { SSL_CERT_FILE: file }
}
