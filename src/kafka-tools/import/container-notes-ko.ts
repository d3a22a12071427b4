import type { containerNotesEn } from './container-notes-en.ts';
import { list } from './note-lists.ts';

export const containerNotesKo: typeof containerNotesEn = {
  unsetVariable: (service, setting, variables) =>
    `${service} 서비스의 ${setting} 설정은 ${list(variables) || '변수'} 값에 따라 달라지는데, 파일에 그 값이 없습니다.`,
  unreadableValue: (service, setting) =>
    `${service} 서비스의 ${setting} 값이 비어 있거나 따옴표, 줄 바꿈 같은 문자를 포함합니다. 이런 값은 이미지마다 다르게 처리합니다.`,
  containerIp: (service) =>
    `${service} 서비스는 컨테이너의 IP 주소를 알리는데, 이 주소에는 일부 호스트만 접속할 수 있습니다.`,
  unknownImage: (service, image) =>
    `${service} 서비스가 실행하는 ${image || '직접 만든'} 이미지의 리스너 기본값을 알 수 없습니다.`,
  ownCommand: (service) => `${service} 서비스가 실행하는 명령이나 스크립트가 리스너를 바꿀 수 있습니다.`,
  notSimulated: (service, config) => `${service} 서비스의 ${config} 설정은 시뮬레이션하지 않습니다.`,
  imageDefault: (image, setting) => `${setting} 설정이 없습니다. 이때 ${image} 이미지의 동작은 빌드마다 다릅니다.`,
  versionRule: (image, rule) => `${image} 이미지의 시작 여부는 카프카 버전마다 다른 규칙에 달려 있습니다: ${rule}.`,
  networkMode: (service, mode) =>
    `${service} 서비스에 network_mode: ${mode} 설정이 있어서 주소가 Docker 설치 환경이나 다른 컨테이너에 따라 달라집니다.`,
  internalNetwork: (service) =>
    `${service} 서비스는 내부 또는 VLAN 네트워크에만 있어서 포트가 매핑되지 않을 수 있습니다.`,
  undecidedPort: (service, port) =>
    `${service} 서비스가 매핑하는 ${port} 포트가 localhost의 어느 포트인지는 파일만으로 알 수 없습니다.`,
  sharedPort: (services, port) =>
    `다음 서비스가 모두 ${port}번 포트를 매핑하므로 먼저 시작한 서비스만 그 포트를 얻습니다: ${list(services)}.`,
  outsideBind: (service, host) =>
    `${service} 서비스는 리스너를 ${host} 주소에 바인딩하므로, 그 주소가 자기 컨테이너의 것일 때만 시작됩니다.`,
  otherBrokers: () => '가져온 브로커가 Compose 파일의 브로커와 일치하지 않습니다.',
  tooLarge: () => 'Compose 파일의 이름, 네트워크 또는 포트가 시나리오의 한도를 넘습니다.',
  requiredVariable: (variables) => `${variables.join(' 또는 ')} 변수가 없으면 이미지가 종료됩니다.`,
  rejectedVariable: (variable) => `${variable} 변수가 있으면 이미지가 종료됩니다.`,
  unreachableBrokers: (services, cause) =>
    `다음 서비스는 브로커 간 리스너로 접속하지 못합니다: ${list(services)}. ${cause}`,
  unreachableQuorum: (service, config, address) =>
    `${service} 서비스의 ${config}에 있는 ${address} 주소는 그 컨테이너에서 ${config === 'zookeeper.connect' ? '주키퍼의 클라이언트 포트로' : '해당 컨트롤러의 리스너로'} 이어지지 않습니다.`,
  undecidedQuorum: (service, config, address) =>
    `${service} 서비스의 ${config}에 있는 ${address} 주소가 어디로 이어지는지는 파일만으로 알 수 없습니다.`,
};
