lockfileVersion: '9.0'

settings:
  autoInstallPeers: true
  excludeLinksFromLockfile: false

importers:

  .:
    dependencies:
      '@angular/common':
        specifier: 19.0.0
        version: 19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))(rxjs@7.8.2)
      '@angular/compiler':
        specifier: 19.0.0
        version: 19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))
      '@angular/core':
        specifier: 19.0.0
        version: 19.0.0(rxjs@7.8.2)(zone.js@0.15.1)
      '@angular/platform-browser':
        specifier: 19.0.0
        version: 19.0.0(@angular/common@19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))(rxjs@7.8.2))(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))
      rxjs:
        specifier: ^7
        version: 7.8.2
      zone.js:
        specifier: ~0.15
        version: 0.15.1

packages:

  '@angular/common@19.0.0':
    resolution: {integrity: sha512-kb2iS26GZS0vyR3emAQbIiQifnK5M5vnbclEHni+pApDEU5V9FufbdRP3vCxs28UHZvAZKB0LrxkTrnT6T+z5g==}
    engines: {node: ^18.19.1 || ^20.11.1 || >=22.0.0}
    peerDependencies:
      '@angular/core': 19.0.0
      rxjs: ^6.5.3 || ^7.4.0

  '@angular/compiler@19.0.0':
    resolution: {integrity: sha512-Uw2Yy25pdqfzKsS9WofnIq1zvknlVYyy03LYO7NMKHlFWiy8q8SIXN7WKPFhiHlOfyACXipp4eZb9m3+IbOfSA==}
    engines: {node: ^18.19.1 || ^20.11.1 || >=22.0.0}
    peerDependencies:
      '@angular/core': 19.0.0
    peerDependenciesMeta:
      '@angular/core':
        optional: true

  '@angular/core@19.0.0':
    resolution: {integrity: sha512-aNG2kd30BOM/zf0jC+aEVG8OA27IwqCki9EkmyRNYnaP2O5Mj1n7JpCyZGI+0LrWTJ2UUCfRNZiZdZwmNThr1Q==}
    engines: {node: ^18.19.1 || ^20.11.1 || >=22.0.0}
    peerDependencies:
      rxjs: ^6.5.3 || ^7.4.0
      zone.js: ~0.15.0

  '@angular/platform-browser@19.0.0':
    resolution: {integrity: sha512-g9Qkv+KgEmXLVeg+dw1edmWsRBspUGeJMOBf2UX1kUCw6txeco+pzCMimouB5LQYHfs6cD6oC+FwINm0HNwrhg==}
    engines: {node: ^18.19.1 || ^20.11.1 || >=22.0.0}
    peerDependencies:
      '@angular/animations': 19.0.0
      '@angular/common': 19.0.0
      '@angular/core': 19.0.0
    peerDependenciesMeta:
      '@angular/animations':
        optional: true

  rxjs@7.8.2:
    resolution: {integrity: sha512-dhKf903U/PQZY6boNNtAGdWbG85WAbjT/1xYoZIC7FAY0yWapOBQVsVrDl58W86//e1VpMNBtRV4MaXfdMySFA==}

  tslib@2.9.1:
    resolution: {integrity: sha512-a4Ux9VKuIMHsOS7ENbEq6hK2ZGYIT27Rtl0E4eD9KqwxhKiQeMZE/9xb3IdYwWaSOyIBQLExhQgXDTYoiCxnWA==}

  zone.js@0.15.1:
    resolution: {integrity: sha512-XE96n56IQpJM7NAoXswY3XRLcWFW83xe0BiAOeMD7K5k5xecOeul3Qcpx6GqEeeHNkW5DWL5zOyTbEfB4eti8w==}

snapshots:

  '@angular/common@19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))(rxjs@7.8.2)':
    dependencies:
      '@angular/core': 19.0.0(rxjs@7.8.2)(zone.js@0.15.1)
      rxjs: 7.8.2
      tslib: 2.9.1

  '@angular/compiler@19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))':
    dependencies:
      tslib: 2.9.1
    optionalDependencies:
      '@angular/core': 19.0.0(rxjs@7.8.2)(zone.js@0.15.1)

  '@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1)':
    dependencies:
      rxjs: 7.8.2
      tslib: 2.9.1
      zone.js: 0.15.1

  '@angular/platform-browser@19.0.0(@angular/common@19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))(rxjs@7.8.2))(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))':
    dependencies:
      '@angular/common': 19.0.0(@angular/core@19.0.0(rxjs@7.8.2)(zone.js@0.15.1))(rxjs@7.8.2)
      '@angular/core': 19.0.0(rxjs@7.8.2)(zone.js@0.15.1)
      tslib: 2.9.1

  rxjs@7.8.2:
    dependencies:
      tslib: 2.9.1

  tslib@2.9.1: {}

  zone.js@0.15.1: {}
